package io.tidemark.core.command;

import io.tidemark.core.offset.Bookmark;
import io.tidemark.core.offset.RowKey;

/**
 * The body of a {@link CreateBookmark}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * nameLength, name           ASCII
 * groupLength, group         ASCII; 0: all groups
 * </pre>
 */
final class CreateBookmarkCodec implements BodyCodec<CreateBookmark> {

    @Override
    public int bytes(CreateBookmark command) {
        return EntryWriter.asciiBytes(command.name()) + EntryWriter.asciiBytes(command.group());
    }

    @Override
    public void write(CreateBookmark command, EntryWriter body) {
        body.writeAscii(command.name());
        body.writeAscii(command.group());
    }

    @Override
    public CreateBookmark read(long timeMillis, EntryReader body) throws DamagedCommandException {
        String name = body.readAscii("nameLength", 1, Bookmark.NAME_LENGTH_MAX);
        String group = body.readAscii("groupLength", 0, RowKey.LENGTH_MAX);
        try {
            return new CreateBookmark(timeMillis, name, group);
        } catch (IllegalArgumentException e) {
            throw body.corruption("bookmark", e);
        }
    }
}
