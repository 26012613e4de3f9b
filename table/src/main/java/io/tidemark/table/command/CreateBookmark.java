package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredBookmark;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates a {@link StoredBookmark} of the current positions.
 *
 * @param group the group, or "" for all groups
 */
public record CreateBookmark(long timeMillis, String name, String group) implements Command, Decided {
    /*
     * CreateBookmark stores the current offsets of one group, or of all groups, under a name. The bookmark gets its account and reason
     * from the enclosing Authored. The command is rejected if the name is taken, or at a limit.
     *
     *     nameLength, name             1 to 127 characters of a-zA-Z0-9._:- ; the first is a letter or digit
     *     groupLength, group           0: all groups
     */

    /** @throws IllegalArgumentException if a name is invalid */
    public CreateBookmark {
        Command.requireTime(timeMillis);
        StoredBookmark.requireName(name);
        if (!group.isEmpty()) {
            RowKey.requireGroup(group);
        }
    }

    @Override
    public CreateBookmark at(long otherMillis) {
        return new CreateBookmark(otherMillis, name, group);
    }

    /** Returns the estimated heap usage of the rows that the bookmark would keep, in bytes. Can scan all rows. */
    public long heapBytes(OffsetView table) {
        return group.isEmpty()
                ? table.heapBytesOfAllRows()
                : table.heapBytesOf(new RowSelection("", group, RowSelection.ANY_BROKER));
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        if (table.bookmark(name) != null) {
            return new Rejection(
                    Rejection.Kind.REFUSED,
                    "bookmark '" + name
                            + "' already exists, nothing was changed; choose another name, or delete it first");
        }
        List<StoredBookmark> bookmarks = table.bookmarks();
        if (bookmarks.size() >= StoredBookmark.COUNT_MAX) {
            return tooMany(StoredBookmark.COUNT_MAX + " bookmarks");
        }
        long ofAllGroups = bookmarks.stream()
                .filter(bookmark -> bookmark.group().isEmpty())
                .count();
        return group.isEmpty() && ofAllGroups >= StoredBookmark.OF_ALL_GROUPS_MAX
                ? tooMany(StoredBookmark.OF_ALL_GROUPS_MAX + " bookmarks of all groups")
                : null;
    }

    private static Rejection tooMany(String limit) {
        return new Rejection(
                Rejection.Kind.NO_SPACE,
                "the table has the maximum of " + limit
                        + ", nothing was changed; remove one with: tidemark bookmarks delete");
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        applyTo(editor, "", "");
    }

    void applyTo(OffsetEditor editor, String account, String reason) {
        if (rejection(editor.view()) == null) {
            editor.putBookmark(name, group, account, reason);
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

    static CreateBookmark readBody(long timeMillis, EntryReader body) {
        String name = body.readAscii("nameLength", 1, StoredBookmark.NAME_LENGTH_MAX);
        String group = body.readAscii("groupLength", 0, RowKey.LENGTH_MAX);
        return new CreateBookmark(timeMillis, name, group);
    }
}
