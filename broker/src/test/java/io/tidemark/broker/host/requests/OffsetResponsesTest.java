package io.tidemark.broker.host.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OffsetResponsesTest {
    private static final int V4_9_7 = 407;
    private static final int V5_5_0 = 513;

    private static @Nullable RemotingCommand askAgain(LanguageCode language, int version) {
        RemotingCommand query = RemotingCommand.createRequestCommand(14, null);
        query.setLanguage(language);
        query.setVersion(version);
        return OffsetResponses.askAgain(query);
    }

    @ParameterizedTest
    @EnumSource(names = {"CPP", "GO"})
    void clientsThatSkipAfterAnyFailureGetTheUnknownOffset(LanguageCode language) {
        RemotingCommand response = Objects.requireNonNull(askAgain(language, V4_9_7));
        assertThat(response.getCode()).isZero();
        assertThat(response.getExtFields()).containsEntry("offset", "-2");
    }

    @Test
    void javaClientsGetAnErrorOnlyFromVersionFiveOn() {
        assertThat(askAgain(LanguageCode.JAVA, V4_9_7)).isNull();
        assertThat(Objects.requireNonNull(askAgain(LanguageCode.JAVA, V5_5_0)).getCode())
                .isEqualTo(1);
    }
}
