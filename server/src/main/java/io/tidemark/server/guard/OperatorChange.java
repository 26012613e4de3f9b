package io.tidemark.server.guard;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.ChangeTerms;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import java.util.List;

/**
 * What an operator's request would do to the table.
 *
 * @param undoes the revision that the change undoes, or 0
 */
public record OperatorChange(ChangeKind kind, ChangeTerms terms, long undoes, List<Target> targets) {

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

        String topic() {
            return RowKey.topic(key.row());
        }

        String group() {
            return RowKey.group(key.row());
        }
    }

    public static OperatorChange of(ChangeKind kind, RemotingCommand request, List<Target> targets) {
        AuthorHeader header = AuthorHeader.from(request.extFields());
        return new OperatorChange(kind, header.terms(), kind == ChangeKind.UNDO ? header.undoes() : 0, targets);
    }

    boolean queueIfAbsent() {
        return terms.queueIfAbsent();
    }

    /** Whether the operator has chosen each position. An undo or a clone takes its positions from the table. */
    boolean namesPositions() {
        return kind == ChangeKind.RESET || kind == ChangeKind.SET || kind == ChangeKind.IMPORT;
    }

    /** Whether the change takes whole rows from the table, so that it has nothing to do on a broker without those rows. */
    boolean isOfRows() {
        return kind == ChangeKind.DELETE || kind == ChangeKind.CLONE;
    }
}
