package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import io.tidemark.table.StoredBookmark;
import org.jspecify.annotations.Nullable;

/**
 * Removes a {@link StoredBookmark}.
 *
 * @param group the bookmark's group, or "" for a bookmark of all groups. Permissions are checked for this group, so the
 *     command must not remove another group's bookmark that has taken the name since
 */
public record DeleteBookmark(long timeMillis, String name, String group) implements Command, Decided {
    /*
     * DeleteBookmark has the fields of CreateBookmark. It is rejected unless a bookmark has this name and this group.
     */

    /** @throws IllegalArgumentException if a name is invalid */
    public DeleteBookmark {
        Command.requireTime(timeMillis);
        StoredBookmark.requireName(name);
        if (!group.isEmpty()) {
            RowKey.requireGroup(group);
        }
    }

    @Override
    public DeleteBookmark at(long otherMillis) {
        return new DeleteBookmark(otherMillis, name, group);
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        StoredBookmark bookmark = table.bookmark(name);
        return bookmark != null && bookmark.group().equals(group)
                ? null
                : new Rejection(
                        Rejection.Kind.REFUSED,
                        "bookmark '" + name + "' does not exist for "
                                + (group.isEmpty() ? "all groups" : "group=" + group)
                                + ", nothing was changed; see: tidemark bookmarks list");
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) == null) {
            editor.removeBookmark(name);
        }
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * nameLength, name           ASCII
     * groupLength, group         ASCII; 0: all groups
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.text(name());
        body.text(group());
    }

    static DeleteBookmark readBody(long timeMillis, EntryReader body) {
        String name = body.readAscii("nameLength", 1, StoredBookmark.NAME_LENGTH_MAX);
        String group = body.readAscii("groupLength", 0, RowKey.LENGTH_MAX);
        return new DeleteBookmark(timeMillis, name, group);
    }
}
