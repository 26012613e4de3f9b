package io.tidemark.table.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A table at format level 4, to which a test applies commands at consecutive revisions. */
final class LevelFourTable {

    final OffsetTable table = OffsetTable.empty(FormatLevel.HISTORY);

    /** Applies a command that must not be rejected, and returns its revision. */
    long apply(Command command) {
        assertThat(rejection(command)).isNull();
        return append(command);
    }

    /** Applies a command that must be rejected and change nothing, and returns the rejection's remark. */
    String reject(Command command, Rejection.Kind kind) {
        Rejection rejection = Objects.requireNonNull(rejection(command), "the command is not rejected");
        long hash = table.summary().hash();
        append(command);
        assertThat(table.summary().hash()).isEqualTo(hash);
        assertThat(rejection.kind()).isEqualTo(kind);
        return rejection.remark();
    }

    long offset(String row, int queueId) {
        return table.read(view -> view.offset(new PositionKey(row, queueId)));
    }

    static CommitOffsets commit(String row, int queueId, long offset) {
        return new CommitOffsets.Builder().put(row, queueId, offset).build(0);
    }

    private @Nullable Rejection rejection(Command command) {
        return command instanceof Decided decided ? table.<@Nullable Rejection>read(decided::rejection) : null;
    }

    private long append(Command command) {
        long index = table.summary().index() + 1;
        table.apply(index, 1, command.timeMillis(), command::applyTo);
        return index;
    }
}
