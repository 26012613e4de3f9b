package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LateFileWatchTest {

    private final Troubles troubles = new Troubles();
    private final LateFileWatch watch =
            new LateFileWatch(Duration.ofSeconds(5), Path.of("consumerOffset.json"), troubles);

    @Test
    void warnsUntilAReplacementIsOnTime() {
        pass(Duration.ofSeconds(7));
        assertThat(troubles.lines()).isEmpty();

        pass(LateFileWatch.CHECK_INTERVAL);
        watch.fileIsCurrent();
        pass(Duration.ofSeconds(5));
        assertThat(troubles.lines())
                .containsExactly(troubles.line(new Trouble.LateFile(
                        Path.of("consumerOffset.json"), Duration.ofSeconds(5), Duration.ofSeconds(2))));

        watch.fileIsCurrent();
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void leavesAFullDiskToItsOwnWarning() {
        troubles.report(SnapshotScheduler.TROUBLE, "no space");
        pass(Duration.ofMinutes(1));

        assertThat(troubles.lines()).containsExactly("no space");
    }

    private void pass(Duration time) {
        for (long left = time.dividedBy(LateFileWatch.CHECK_INTERVAL); left > 0; left--) {
            watch.check();
        }
    }
}
