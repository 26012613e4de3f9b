package io.tidemark.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.command.ConditionalPosition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeAdmissionTest {

    private static final PositionKey KNOWN = new PositionKey("t@g", 0);
    private static final PositionKey NEW = new PositionKey("t@g", 1);

    private final OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);

    @BeforeEach
    void commit() {
        table.apply(1, 1, 0, editor -> editor.put(KNOWN.row(), KNOWN.queueId(), 5));
    }

    /** Returns the kind of the rejection, or "" if the change is admitted. */
    private String check(long positionsMax, long heapBytesMax, TableChange change) {
        StoreFailure failure = new ChangeAdmission(table, new TableCapacity(table, positionsMax, heapBytesMax))
                .rejection(change.command());
        return failure == null ? "" : failure.kind().name();
    }

    private static List<TableChange> writes(PositionKey key) {
        Position position = new Position(key, 7);
        return List.of(
                TableChange.set(List.of(position)),
                TableChange.reset(List.of(position)),
                TableChange.restore(Map.of(key, 7L)),
                TableChange.commitIf(List.of(new ConditionalPosition(position, ConditionalPosition.ANY)), null));
    }

    @Test
    void aFullTableAdmitsOnlyChangesThatAddNoPosition() {
        assertThat(writes(KNOWN))
                .map(change -> check(1, Long.MAX_VALUE, change))
                .containsOnly("");
        assertThat(writes(NEW)).map(change -> check(1, Long.MAX_VALUE, change)).containsOnly("NO_SPACE");
        assertThat(writes(NEW)).map(change -> check(2, Long.MAX_VALUE, change)).containsOnly("");
        assertThat(check(1, Long.MAX_VALUE, TableChange.restore(Map.of(NEW, OffsetView.NONE))))
                .isEmpty();
    }

    @Test
    void aHeldPositionCanBeResetAndRestoredButNotSet() {
        table.apply(2, 1, 0, editor -> editor.putHeld(KNOWN.row(), KNOWN.queueId(), 1));

        assertThat(writes(KNOWN).subList(0, 3))
                .map(change -> check(10, Long.MAX_VALUE, change))
                .containsExactly("HELD", "", "");
    }

    @Test
    void aBookmarkNeedsHeapForACopyOfItsRows() {
        long tooLittle = 2 * table.heapBytes() - 1;

        assertThat(check(10, tooLittle, TableChange.createBookmark("b", "g"))).isEqualTo("NO_SPACE");
        assertThat(check(10, tooLittle, TableChange.createBookmark("b", ""))).isEqualTo("NO_SPACE");
        assertThat(check(10, tooLittle, TableChange.createBookmark("b", "empty")))
                .isEmpty();
        assertThat(check(10, tooLittle + 1, TableChange.createBookmark("b", "")))
                .isEmpty();
    }

    @Test
    void aTableAtItsHeapLimitAdmitsOnlyTheReplacementOfAGroupClaim() {
        assertThat(check(10, table.heapBytes(), TableChange.claimGroup("g", "", 0, "host", 1)))
                .isEqualTo("NO_SPACE");
        assertThat(check(10, table.heapBytes(), TableChange.claimGroup("g", "", 7, "host", 1)))
                .isEmpty();
    }
}
