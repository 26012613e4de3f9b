package io.tidemark.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReplayTest {
    @Test
    void aMissingMessageFailsUnlessItIsReported() {
        assertThat(new Replay(3, List.of(0L, 1L), false, true).violations())
                .containsExactly("1 messages of the replay did not arrive, and nothing reports that");
        assertThat(new Replay(3, List.of(0L, 1L), true, false).violations()).isEmpty();
    }

    @Test
    void aSecondReplayFailsOutsideTheDocumentedLimit() {
        assertThat(new Replay(1, List.of(0L, 0L), false, false).violations())
                .containsExactly("the replay began 2 times");
        assertThat(new Replay(1, List.of(0L, 0L), false, true).violations()).isEmpty();
        assertThat(new Replay(1, List.of(0L, 0L, 0L), false, true).violations())
                .containsExactly("the replay began 3 times");
    }

    @Test
    void aRepeatOfALaterMessageIsNoSecondReplay() {
        assertThat(new Replay(5, List.of(0L, 1L, 2L, 3L, 4L, 4L), false, false).violations())
                .isEmpty();
    }

    @Test
    void aReplayWithoutAResetFails() {
        assertThat(new Replay(0, List.of(0L), false, false).violations())
                .containsExactly("1 messages were replayed without a reset");
    }
}
