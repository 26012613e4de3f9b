package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.GroupChanges.Change;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Group watches in a cluster of three stores. */
@Tag("slow")
class ReplicatedWatchesTest extends ThreeStores {

    private static final PositionKey KEY = PositionKey.of("", "t", "g", 0);

    private static List<Position> at(long offset) {
        return List.of(new Position(KEY, offset));
    }

    private static RecordingRead<GroupChanges> watch(OffsetStore store, long since) {
        RecordingRead<GroupChanges> changes = new RecordingRead<>();
        store.watchGroup("g", since, Duration.ofMinutes(5), changes);
        return changes;
    }

    @Test
    void everyNodeWakesTheWatchesOfTheChangedGroupOnly() {
        OffsetStore leader = store(leader());
        long first = change(leader, TableChange.set(at(10))).awaitRevision();
        stores.values()
                .forEach(store -> assertThat(watch(store, -1).awaitRevision()).isEqualTo(first));
        List<RecordingRead<GroupChanges>> watches =
                stores.values().stream().map(store -> watch(store, first)).toList();

        change(leader, TableChange.set(List.of(new Position(PositionKey.of("", "t", "other", 0), 1))))
                .awaitResult();
        change(leader, TableChange.set(at(10))).awaitResult();
        long moved = change(leader, TableChange.set(at(11))).awaitRevision();

        for (RecordingRead<GroupChanges> watch : watches) {
            assertThat(watch.awaitResult().changes())
                    .extracting(Change::key, Change::before, Change::after, Change::revision)
                    .containsExactly(tuple(KEY, 10L, 11L, moved));
        }
        assertThat(watch(leader, first - 1).awaitResult().relist()).isTrue();
    }
}
