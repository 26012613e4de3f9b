package io.tidemark.table;

import io.tidemark.core.offset.RowKey;
import java.util.regex.Pattern;

/**
 * A named copy of the positions of one group, or of all groups. It never changes or expires.
 *
 * @param group the group, or "" for all groups
 * @param revision the revision of the entry that created the bookmark
 * @param timeMillis the table's time at that revision, in milliseconds since the epoch
 * @param account see {@link Author#account}
 * @param reason see {@link Author#reason}
 * @param positions the number of bookmarked positions
 */
public record StoredBookmark(
        String name, String group, long revision, long timeMillis, String account, String reason, long positions) {

    /** Maximum length of a name, in characters. */
    public static final int NAME_LENGTH_MAX = 127;

    /** Maximum number of bookmarks in a table. */
    public static final int COUNT_MAX = 1_000;

    /** Maximum number of bookmarks of all groups. It is low because each adds a whole table to every snapshot. */
    public static final int OF_ALL_GROUPS_MAX = 10;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._:-]*");

    /** @throws IllegalArgumentException if a value is invalid; the message names it */
    public StoredBookmark {
        requireName(name);
        if (!group.isEmpty()) {
            RowKey.requireGroup(group);
        }
        Claim.requireAtLeast("revision", revision, 1);
        TextRules.requireUnicode("account", account, Author.TEXT_LENGTH_MAX);
        Author.requireReason(reason);
    }

    /**
     * Checks a bookmark's name and returns it. A valid name needs no quotes in a shell.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public static String requireName(String name) {
        TextRules.requirePrintableAscii("bookmark name", name, 1, NAME_LENGTH_MAX);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("bookmark name='" + name
                    + "', expected a letter or digit, followed by letters, digits, '.', '_', ':' or '-'");
        }
        return name;
    }
}
