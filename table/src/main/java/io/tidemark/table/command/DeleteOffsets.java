package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.RowSelection;

/**
 * Removes the positions of a group, of a topic, or of one group on one topic.
 *
 * @param rows the rows to remove
 */
public record DeleteOffsets(long timeMillis, RowSelection rows) implements Command {
    /*
     * DeleteOffsets removes all positions of the rows that it selects. With any topic and all brokers, it also removes the group's claims.
     *
     *     topicLength, topic           0: any topic
     *     groupLength, group           0: any group; topic and group cannot both be 0
     *     brokerLength, broker         0: the default table; "*": all brokers
     */

    public DeleteOffsets {
        Command.requireTime(timeMillis);
    }

    @Override
    public DeleteOffsets at(long otherMillis) {
        return new DeleteOffsets(otherMillis, rows);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        editor.remove(rows);
    }

    /** Writes one row selection, encoded by {@link RowSelectionCodec}. */
    @Override
    public void writeBody(ByteWriter body) {
        RowSelectionCodec.write(rows(), body);
    }

    static DeleteOffsets readBody(long timeMillis, EntryReader body) {
        return new DeleteOffsets(timeMillis, RowSelectionCodec.read(body));
    }
}
