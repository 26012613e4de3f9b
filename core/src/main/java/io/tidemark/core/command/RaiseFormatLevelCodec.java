package io.tidemark.core.command;

import io.tidemark.core.offset.FormatLevel;

/** The body of a {@link RaiseFormatLevel}, version 1: the level as a varint. */
final class RaiseFormatLevelCodec implements BodyCodec<RaiseFormatLevel> {

    @Override
    public int bytes(RaiseFormatLevel command) {
        return Varint.bytes(command.formatLevel());
    }

    @Override
    public void write(RaiseFormatLevel command, EntryWriter body) {
        body.writeVarint(command.formatLevel());
    }

    @Override
    public RaiseFormatLevel read(long timeMillis, EntryReader body) throws CommandFormatException {
        int level = body.readVarint("formatLevel", FormatLevel.OLDEST, Integer.MAX_VALUE);
        if (level > FormatLevel.NEWEST) {
            throw new UnknownCommandException(
                    "formatLevel=" + level + ", this node supports levels up to " + FormatLevel.NEWEST);
        }
        return new RaiseFormatLevel(timeMillis, level);
    }
}
