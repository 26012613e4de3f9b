package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.start.Trouble;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterClockTest {
    private static final List<PeerId> OTHERS = List.of(new PeerId("b", 1), new PeerId("c", 1));
    private static final long HOUR = 3_600_000;

    @ParameterizedTest
    @CsvSource({
        "18, 10, 10, 0, 10, 8, true",
        "2, 10, 10, 0, 10, -8, true",
        "10, 18, 10, 0, 10, 0, false",
        "10, 18, 0, 0, 10, -8, false",
        "18, 10, 10, 900, 18, 0, false"
    })
    void theMajorityOfPromptResponsesDecides(
            long own, long second, long third, long roundTripMillis, long agreed, long ahead, boolean outvoted) {
        ClusterClock clock = new ClusterClock(() -> own * HOUR, () -> roundTripMillis);
        clock.heard(OTHERS.get(0), second * HOUR, 0, OTHERS);
        if (third != 0) {
            clock.heard(OTHERS.get(1), third * HOUR, 0, OTHERS);
        }
        assertThat(clock.nowMillis()).isEqualTo(agreed * HOUR);
        assertThat(clock.warning().orElse(null))
                .isEqualTo(ahead == 0 ? null : new Trouble.WrongClock(ahead * HOUR, outvoted));
    }
}
