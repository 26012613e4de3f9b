package io.tidemark.scenarios.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TallyTest {

    @Test
    void countsEachRepeatedDeliveryAndEachStoredMessageThatNeverArrived() {
        assertThat(Tally.of(Set.of(1L, 2L, 3L, 4L), List.of(1L, 2L, 2L, 2L, 4L, 1L)))
                .isEqualTo(new Tally(3, 1, 3));
    }

    @Test
    void aConsumedMessageThatTheLogHasLostDoesNotHideASkip() {
        assertThat(Tally.of(Set.of(1L, 3L), List.of(1L, 2L)).skipped()).isEqualTo(1);
    }

    @Test
    void neitherAWithheldMessageNorAnIncompleteLineCountsAsConsumed(@TempDir Path directory) throws IOException {
        Journal journal = new Journal(directory.resolve("journal"));
        journal.record(1, true);
        journal.record(2, false);
        Files.writeString(journal.file(), "3 17", StandardOpenOption.APPEND);

        assertThat(Tally.of(Set.of(1L, 2L, 3L), journal.consumed())).isEqualTo(new Tally(1, 2, 0));
    }
}
