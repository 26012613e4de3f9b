package io.tidemark.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettledCopiesTest {

    @Test
    void onlyNewCopiesOfSettledMessagesAreRepeats() {
        SettledCopies copies = new SettledCopies();
        copies.beforeFault(List.of(1L, 2L), Instant.EPOCH);
        assertThat(copies.repeats(List.of(1L, 2L, 2L, 3L))).isZero();

        copies.beforeFault(List.of(1L, 2L, 2L, 3L), Instant.EPOCH.plus(SettledCopies.SETTLING));
        assertThat(copies.repeats(List.of(1L, 2L, 2L, 3L, 3L))).isZero();
        assertThat(copies.repeats(List.of(1L, 1L, 2L, 2L, 2L, 3L))).isEqualTo(2);
    }
}
