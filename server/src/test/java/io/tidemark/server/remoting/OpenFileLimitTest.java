package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OpenFileLimitTest {

    @Test
    void clientsGetTheDescriptorsThatTheNodeDoesNotNeed() throws ListenException {
        assertThat(new OpenFileLimit(1_024, 512).connections(4_096)).isEqualTo(512);
        assertThat(new OpenFileLimit(4_607, 512).connections(4_096)).isEqualTo(4_095);
    }

    @Test
    void connectionsAreCappedByTheSetting() throws ListenException {
        assertThat(new OpenFileLimit(Long.MAX_VALUE, 512).connections(4_096)).isEqualTo(4_096);
    }

    @Test
    void tooLowLimitIsRejectedNamingTheRequiredValue() {
        assertThatThrownBy(() -> new OpenFileLimit(512, 512).connections(4_096))
                .isInstanceOf(ListenException.class)
                .hasMessageContainingAll("may open 512 files", "raise its limit to 4608", "LimitNOFILE");
    }
}
