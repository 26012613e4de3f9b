package io.tidemark.server.handler.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RocketMqJsonTest {

    @Test
    void nonAsciiCharactersAreEscaped() {
        RocketMqJson json = new RocketMqJson(1_000).beginArray();
        json.value("a\"b\\c\u00e9\n").value(true).endArray();

        assertThat(new String(json.toBytes(), UTF_8)).isEqualTo("[\"a\\u0022b\\u005cc\\u00e9\\u000a\",true]");
    }
}
