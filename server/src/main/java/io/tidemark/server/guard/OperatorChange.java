package io.tidemark.server.guard;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import java.util.List;

/**
 * What an operator's request would do to the table.
 *
 * @param queueIfAbsent whether the change may wait for a broker that is not attached
 */
public record OperatorChange(ChangeKind kind, boolean queueIfAbsent, List<Target> targets) {

    /** A position with its new offset, which is {@link OffsetView#NONE} if the change removes the position. */
    public record Target(PositionKey key, long offset) {

        public static List<Target> of(List<Position> positions) {
            return positions.stream()
                    .map(position -> new Target(position.key(), position.offset()))
                    .toList();
        }

        boolean removes() {
            return offset == OffsetView.NONE;
        }

        String broker() {
            return RowKey.broker(key.row());
        }
    }

    public static OperatorChange of(ChangeKind kind, RemotingCommand request, List<Target> targets) {
        return new OperatorChange(kind, AuthorHeader.from(request.extFields()).queueIfAbsent(), targets);
    }

    /** Whether the operator has chosen each position. An undo or a clone takes its positions from the table. */
    boolean namesPositions() {
        return kind == ChangeKind.RESET || isCommit();
    }

    /** Whether the change holds no position unless it reaches a broker with the plug-in. */
    boolean isCommit() {
        return kind == ChangeKind.SET || kind == ChangeKind.IMPORT;
    }
}
