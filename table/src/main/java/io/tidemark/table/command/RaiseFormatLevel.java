package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.table.OffsetEditor;

/**
 * Raises the cluster's {@link FormatLevel}. A build that does not support the level cannot decode this command.
 * A node that runs such a build therefore stops here and applies no later entry.
 *
 * @param formatLevel the new level
 */
public record RaiseFormatLevel(long timeMillis, int formatLevel) implements Command {
    /*
     * RaiseFormatLevel has one varint, the cluster's new format level. If the level is higher than a reader supports, that reader treats
     * the entry as unknown.
     */

    public RaiseFormatLevel {
        Command.requireTime(timeMillis);
        FormatLevel.requireSupported(formatLevel);
    }

    @Override
    public RaiseFormatLevel at(long otherMillis) {
        return new RaiseFormatLevel(otherMillis, formatLevel);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        editor.raiseFormatLevel(formatLevel);
    }

    /** Writes the level as a varint. */
    @Override
    public void writeBody(ByteWriter body) {
        body.varint(formatLevel());
    }

    static RaiseFormatLevel readBody(long timeMillis, EntryReader body) throws UnknownCommandException {
        int level = body.readVarint("formatLevel", FormatLevel.OLDEST, Integer.MAX_VALUE);
        if (level > FormatLevel.NEWEST) {
            throw new UnknownCommandException(
                    "formatLevel=" + level + ", this node supports levels up to " + FormatLevel.NEWEST);
        }
        return new RaiseFormatLevel(timeMillis, level);
    }
}
