package io.tidemark.broker.host.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.broker.lag.Subscriber;
import io.tidemark.broker.sync.port.PluginLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumeType;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumerData;
import org.apache.rocketmq.remoting.protocol.heartbeat.HeartbeatData;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatsTest {
    private final List<String> logged = new ArrayList<>();
    private final Heartbeats heartbeats = new Heartbeats(new PluginLog() {
        @Override
        public void info(String message) {
            logged.add(message);
        }

        @Override
        public void warn(String message) {
            logged.add(message);
        }

        @Override
        public void error(String message, Throwable cause) {
            logged.add(message);
        }
    });
    private final Channel first = new EmbeddedChannel();
    private final Channel second = new EmbeddedChannel();

    private ConsumeType type = ConsumeType.CONSUME_PASSIVELY;

    private void send(Channel connection, MessageModel model, String... topics) {
        ConsumerData consumer = new ConsumerData();
        consumer.setGroupName("billing");
        consumer.setConsumeType(type);
        consumer.setMessageModel(model);
        for (String topic : topics) {
            consumer.getSubscriptionDataSet().add(new SubscriptionData(topic, "*"));
        }
        HeartbeatData heartbeat = new HeartbeatData();
        heartbeat.getConsumerDataSet().add(consumer);
        heartbeat.setWithoutSub(topics.length == 0);
        send(connection, heartbeat.encode());
    }

    private void send(Channel connection, byte[] body) {
        RemotingCommand request = RemotingCommand.createRequestCommand(34, null);
        request.setBody(body);
        heartbeats.record(connection, request);
    }

    private List<Subscriber> subscribers(Channel... registered) {
        return heartbeats.subscribers(group -> Set.of(registered)).getOrDefault("billing", List.of());
    }

    @Test
    void eachConnectionKeepsItsTopicsThroughAHeartbeatWithoutSubscriptions() {
        send(first, MessageModel.CLUSTERING, "orders");
        send(second, MessageModel.CLUSTERING, "bills");
        send(first, MessageModel.CLUSTERING);

        assertThat(subscribers(first, second))
                .extracting(subscriber -> subscriber.filters.keySet())
                .containsExactlyInAnyOrder(Set.of("orders"), Set.of("bills"));
    }

    @Test
    void aClosedConnectionIsNoConsumerAlthoughTheBrokerStillListsIt() {
        send(first, MessageModel.CLUSTERING, "orders");
        send(second, MessageModel.CLUSTERING, "orders");
        first.close().syncUninterruptibly();

        assertThat(subscribers(first, second)).hasSize(1);
    }

    @Test
    void aGroupWithAnUnknownConsumerIsLeftOut() {
        send(first, MessageModel.CLUSTERING, "orders");
        assertThat(subscribers(first, second)).isEmpty();
        send(second, MessageModel.BROADCASTING, "bills");
        assertThat(subscribers(first, second)).hasSize(2);
        assertThat(subscribers(first)).hasSize(1);
    }

    @Test
    void pullAndBroadcastingConsumersAreKnownWhileTheyAreConnected() {
        send(first, MessageModel.CLUSTERING, "orders");
        assertThat(topics(Subscriber.Style.PULL, first)).isEmpty();
        type = ConsumeType.CONSUME_ACTIVELY;
        send(second, MessageModel.CLUSTERING, "bills");
        assertThat(topics(Subscriber.Style.PULL, first, second)).isEqualTo(Map.of("billing", Set.of("bills")));

        send(second, MessageModel.BROADCASTING, "bills");
        assertThat(topics(Subscriber.Style.PULL, second)).isEmpty();
        assertThat(topics(Subscriber.Style.BROADCASTING, second)).containsOnlyKeys("billing");
        assertThat(topics(Subscriber.Style.BROADCASTING)).isEmpty();
    }

    @Test
    void aConsumerThatTheBrokerHasNotRegisteredIsKnownUntilItDisconnects() {
        send(first, MessageModel.CLUSTERING, "orders");
        assertThat(heartbeats.senders("billing")).containsExactly(first);

        assertThat(first.close().isSuccess()).isTrue();
        assertThat(heartbeats.senders("billing")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "TAG, 'B||A ||B', A || B",
        "TAG, '', *",
        "'', *, *",
        "SQL92, ' a >  1', SQL92: a > 1",
        "SQL92, n>=1 and order='a  b', SQL92: n >= 1 AND order = 'a  b'"
    })
    void equalFiltersHaveEqualTexts(String expressionType, String expression, String text) {
        assertThat(Heartbeats.filter(expressionType, expression)).isEqualTo(text);
    }

    private Map<String, Set<String>> topics(Subscriber.Style style, Channel... registered) {
        return heartbeats.topics(style, group -> Set.of(registered));
    }

    @Test
    void anUnreadableHeartbeatMakesItsConsumerUnknownAndIsLoggedOnce() {
        send(first, MessageModel.CLUSTERING, "orders");
        send(first, new byte[] {'x'});
        send(first, new byte[] {'x'});

        assertThat(subscribers(first)).isEmpty();
        assertThat(logged).hasSize(1);
    }
}
