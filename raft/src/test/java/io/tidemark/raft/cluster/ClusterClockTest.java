package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterClockTest {
    private static final List<PeerId> OTHERS = List.of(new PeerId("b", 1), new PeerId("c", 1));
    private static final long HOUR = 3_600_000;

    @ParameterizedTest
    @CsvSource({
        "18, 10, 10, 0, 10, 8h ahead",
        "2, 10, 10, 0, 10, 8h behind",
        "10, 18, 10, 0, 10, ",
        "10, 18, 0, 0, 10, 8h behind the other node's",
        "18, 10, 10, 900, 18, "
    })
    void theMajorityOfPromptResponsesDecides(
            long own, long second, long third, long roundTripMillis, long agreed, @Nullable String warning) {
        ClusterClock clock = new ClusterClock(() -> own * HOUR, () -> roundTripMillis);
        clock.heard(OTHERS.get(0), second * HOUR, 0, OTHERS);
        if (third != 0) {
            clock.heard(OTHERS.get(1), third * HOUR, 0, OTHERS);
        }
        assertThat(clock.nowMillis()).isEqualTo(agreed * HOUR);
        assertThat(clock.warning().orElse("none")).contains(warning == null ? "none" : warning);
    }
}
