package io.tidemark.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class LogStallWatchTest {

    private final Troubles troubles = new Troubles();
    private long inFlight;
    private final List<BooleanSupplier> handOvers = new ArrayList<>();
    private final LogStallWatch watch = new LogStallWatch(() -> inFlight, handOvers::add, troubles, Path.of("/log"));

    private void sees(long... writes) {
        for (long write : writes) {
            inFlight = write;
            watch.check();
        }
    }

    @Test
    void aLogThatIsIdleOrBusyOrSlowIsLeftAlone() {
        sees(0, 0, 0, 0, 0);
        sees(1, 2, 3, 4, 5);
        sees(6, 6, 6, 7, 7, 7);
        assertThat(handOvers).isEmpty();
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void leadershipIsOfferedWhileAWriteHangs() {
        sees(1, 1, 1, 1, 1);
        assertThat(handOvers).hasSize(2).allMatch(BooleanSupplier::getAsBoolean);
        assertThat(troubles.lines()).containsExactly(troubles.line(new Trouble.LogStalled(Path.of("/log"))));

        sees(2);
        assertThat(handOvers).hasSize(2).noneMatch(BooleanSupplier::getAsBoolean);
        assertThat(troubles.lines()).isEmpty();
    }
}
