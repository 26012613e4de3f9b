package io.tidemark.server.settings;

import static io.tidemark.server.lag.PositionStanding.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.advice.spelling.GroupPattern;
import io.tidemark.server.lag.LagLimit;
import io.tidemark.server.lag.MeteredGroups;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupKindsTest {
    @Test
    void aLagLimitIsInMessagesOrInTime() {
        assertThat(Kinds.LAG_LIMITS_KIND.reader().apply("billing*:10000, * : 30m,"))
                .containsExactly(
                        new MeteredGroups.Limit(new GroupPattern("billing*"), new LagLimit(10_000, UNKNOWN)),
                        new MeteredGroups.Limit(new GroupPattern("*"), new LagLimit(UNKNOWN, 1_800_000)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing", "billing:", "billing:-1", "billing:5x", "billing.*:5", "a:10,000"})
    void rejectsAMalformedLimit(String text) {
        assertThatThrownBy(() -> Kinds.LAG_LIMITS_KIND.reader().apply(text))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
