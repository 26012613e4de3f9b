package io.tidemark.broker.host.remoting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.junit.jupiter.api.Test;

class RuntimeInfoTest {
    @Test
    void mqadminReadsACauseWithAnyCharacters() {
        RemotingCommand response = RemotingCommand.createResponseCommand(Exchange.SUCCESS, null);
        response.setBody("{\"table\":{\"a\":\"1\"}}".getBytes(UTF_8));

        RuntimeInfo.add(Map.of("tidemarkCause", "C:\\key\n\"$1\""), response);

        assertThat(RemotingSerializable.decode(response.getBody(), KVTable.class)
                        .getTable())
                .isEqualTo(Map.of("a", "1", "tidemarkCause", "C:\\key \"$1\""));
    }
}
