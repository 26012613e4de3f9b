package io.tidemark.raft.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.table.OffsetTable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A read that takes positions over, against a table and a store that the test plays. */
class TakeOverReadTest {

    private static final PositionKey HELD = PositionKey.of("", "topic", "group", 0);
    private static final PositionKey FREE = PositionKey.of("", "topic", "group", 1);

    private final OffsetTable table = new OffsetTable();
    private final List<String> results = new ArrayList<>();
    private final List<ChangeListener> releases = new ArrayList<>();
    private final List<PendingRead> again = new ArrayList<>();
    private final TakeOverRead read = new TakeOverRead(
            new OffsetQuery(List.of(HELD, FREE), ReadConsistency.LINEARIZABLE, true),
            new QueryListener() {
                @Override
                public void completed(long revision, long[] offsets) {
                    results.add("@" + revision + " " + offsets[0] + " " + offsets[1]);
                }

                @Override
                public void failed(StoreFailure failure) {
                    results.add(failure.kind().name());
                }
            },
            1_000,
            new TakeOverRead.Store() {
                @Override
                public void release(TableChange release, ChangeListener listener, long deadlineNanos) {
                    assertThat(deadlineNanos).isEqualTo(1_000);
                    assertThat(release.command().toString())
                            .contains("queueId=0")
                            .doesNotContain("queueId=1");
                    releases.add(listener);
                }

                @Override
                public void readAgain(PendingRead pending) {
                    again.add(pending);
                }
            });

    TakeOverReadTest() {
        table.apply(1, 1, 0, editor -> {
            editor.putHeld(HELD.row(), HELD.queueId(), 5);
            editor.put(FREE.row(), FREE.queueId(), 6);
        });
    }

    private void letThrough() {
        table.read(view -> {
            read.read(view);
            return true;
        });
        read.respond(table);
    }

    @Test
    void heldPositionIsReleasedAndReadAgain() {
        letThrough();
        assertThat(results).isEmpty();
        table.apply(2, 1, 0, editor -> editor.release(HELD.row(), HELD.queueId()));
        releases.get(0).changed(2, 1);

        assertThat(again).containsExactly(read);
        assertThat(read.deadlineNanos()).isEqualTo(1_000 + TimeUnit.MILLISECONDS.toNanos(500));
        letThrough();
        assertThat(results).containsExactly("@2 5 6");
    }

    @Test
    void laggingTableIsReadUntilItShowsTheRelease() {
        letThrough();
        releases.get(0).changed(2, 1);
        letThrough();

        assertThat(results).isEmpty();
        assertThat(releases).hasSize(2);
    }

    @Test
    void failedReleaseIsReported() {
        letThrough();
        releases.get(0).failed(new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));

        assertThat(results).containsExactly("UNAVAILABLE");
    }

    @Test
    void readThatFailsAfterAReleaseHasAnUnknownOutcome() {
        letThrough();
        releases.get(0).changed(2, 1);
        read.failed(new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));

        assertThat(results).containsExactly("OUTCOME_UNKNOWN");
    }
}
