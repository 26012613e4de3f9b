package io.tidemark.broker.host.resets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.common.message.MessageQueueForC;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.body.ResetOffsetBody;
import org.apache.rocketmq.remoting.protocol.body.ResetOffsetBodyForC;
import org.junit.jupiter.api.Test;

class RocketMqConsumersTest {
    private static byte[] body(LanguageCode language) {
        return RocketMqConsumers.request(
                        "orders@billing", "broker-a", Map.of(0, 5L, 3, 7L), language == LanguageCode.CPP)
                .getBody();
    }

    @Test
    void rocketMqDecodesTheResetForAJavaConsumer() {
        assertThat(ResetOffsetBody.decode(body(LanguageCode.JAVA), ResetOffsetBody.class)
                        .getOffsetTable())
                .isEqualTo(Map.of(
                        new MessageQueue("orders", "broker-a", 0), 5L, new MessageQueue("orders", "broker-a", 3), 7L));
    }

    @Test
    void rocketMqDecodesTheResetForACppConsumer() {
        assertThat(ResetOffsetBodyForC.decode(body(LanguageCode.CPP), ResetOffsetBodyForC.class)
                        .getOffsetTable())
                .containsExactlyInAnyOrder(
                        new MessageQueueForC("orders", "broker-a", 0, 5),
                        new MessageQueueForC("orders", "broker-a", 3, 7));
    }
}
