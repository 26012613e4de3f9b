package io.tidemark.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class UnfollowedResetsTest {

    private static final String ROW = "orders@billing";
    private static final PositionKey KEY = new PositionKey(ROW, 0);

    private OffsetTable table = OffsetTable.empty(FormatLevel.NEWEST);
    private long index = 10;

    @Test
    void resetOutlastsItsHoldUntilACommit() {
        resetAndRelease();
        assertThat(resetRevision(KEY)).isEqualTo(11);

        apply(editor -> editor.put(ROW, 0, 100));
        assertThat(resetRevision(KEY)).isZero();
        assertThat(table.read(OffsetView::recordsResets)).isFalse();
    }

    @Test
    void releaseOfAPositionWithoutAResetRecordsNothing() {
        apply(editor -> editor.put(ROW, 0, 100));
        apply(editor -> editor.release(ROW, 0));
        assertThat(resetRevision(KEY)).isZero();
    }

    @Test
    void deleteAndCloneForgetAReset() {
        apply(editor -> editor.put("orders@source", 0, 1));
        for (Consumer<OffsetEditor> change : List.<Consumer<OffsetEditor>>of(
                editor -> editor.remove(new RowSelection("", "billing", RowSelection.ANY_BROKER)),
                editor -> editor.removePositions(List.of(KEY)),
                editor -> editor.copy(new RowSelection("", "source", RowSelection.ANY_BROKER), "billing"))) {
            resetAndRelease();
            apply(change);
            assertThat(resetRevision(KEY)).isZero();
        }
    }

    @Test
    void releaseEndsAResetAtALevelWithoutConditionalCommits() {
        table = OffsetTable.empty(FormatLevel.CLAIMS);
        resetAndRelease();
        assertThat(resetRevision(KEY)).isZero();
    }

    @Test
    void resetBeyondTheBoundIsKnownOnlyByItsHold() {
        apply(editor -> {
            for (int queueId = 0; queueId <= PositionKey.QUEUE_ID_MAX; queueId++) {
                editor.putHeld("orders@large", queueId, 0);
            }
        });
        apply(editor -> editor.putHeld(ROW, 0, 100));
        assertThat(resetRevision(KEY)).isEqualTo(UnfollowedResets.EARLIEST);
    }

    private void resetAndRelease() {
        apply(editor -> editor.putHeld(ROW, 0, 100));
        apply(editor -> editor.release(ROW, 0));
    }

    private void apply(Consumer<OffsetEditor> change) {
        table.apply(++index, 1, 0, change);
    }

    private long resetRevision(PositionKey key) {
        return table.read(view -> view.resetRevision(key));
    }
}
