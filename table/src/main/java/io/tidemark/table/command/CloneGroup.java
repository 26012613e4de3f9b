package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.InvalidPositionException.Field;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.RowSelection;

/**
 * Copies one consumer group's positions to another group; see {@link OffsetEditor#copy}.
 *
 * @param source the group to copy, optionally restricted to one topic or broker
 * @param destination the group that receives the positions
 */
public record CloneGroup(long timeMillis, RowSelection source, String destination) implements Command {
    /*
     * CloneGroup copies the selected rows to the destination group, replacing that group's rows for the same topic and broker. It skips
     * the source group's retry and dead-letter topics (%RETRY%group, %DLQ%group).
     *
     *     topic, group, broker         as in DeleteOffsets; the group is not 0
     *     destinationLength, destination
     */

    /** @throws InvalidPositionException if the destination is not a valid group name, or equals the source group */
    public CloneGroup {
        Command.requireTime(timeMillis);
        if (source.group().isEmpty()) {
            throw new InvalidPositionException(Field.GROUP, "the source group is missing");
        }
        RowKey.requireGroup(destination);
        if (destination.equals(source.group())) {
            throw new InvalidPositionException(Field.GROUP, "a group cannot be cloned to itself");
        }
    }

    @Override
    public CloneGroup at(long otherMillis) {
        return new CloneGroup(otherMillis, source, destination);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        editor.copy(source, destination);
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * source                     see {@link RowSelectionCodec}
     * destinationLength, destination   ASCII, the group that receives the positions
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        RowSelectionCodec.write(source(), body);
        body.text(destination());
    }

    static CloneGroup readBody(long timeMillis, EntryReader body) {
        RowSelection source = RowSelectionCodec.read(body);
        String destination = body.readAscii("destinationLength", 1, RowKey.LENGTH_MAX);
        return new CloneGroup(timeMillis, source, destination);
    }
}
