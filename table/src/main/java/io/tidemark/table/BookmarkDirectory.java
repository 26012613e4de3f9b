package io.tidemark.table;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All bookmarks of a table. Immutable: bookmarks change rarely, so each change creates a new directory. */
final class BookmarkDirectory {

    static final BookmarkDirectory EMPTY = new BookmarkDirectory(new TreeMap<>());

    private final SortedMap<String, BookmarkedRows> byName;
    private final long hash;
    private final long heapBytes;

    private BookmarkDirectory(SortedMap<String, BookmarkedRows> byName) {
        this.byName = byName;
        this.hash = byName.values().stream().mapToLong(BookmarkedRows::hash).sum();
        this.heapBytes =
                byName.values().stream().mapToLong(BookmarkedRows::heapBytes).sum();
    }

    /** Returns the bookmarks' contribution to the {@linkplain TableHash table hash}. */
    long hash() {
        return hash;
    }

    /** Returns the estimated heap usage, in bytes. */
    long heapBytes() {
        return heapBytes;
    }

    @Nullable
    BookmarkedRows find(String name) {
        return byName.get(name);
    }

    /** Returns all bookmarks, ordered by name. */
    List<StoredBookmark> list() {
        return byName.values().stream().map(BookmarkedRows::bookmark).toList();
    }

    BookmarkDirectory with(BookmarkedRows added) {
        SortedMap<String, BookmarkedRows> next = new TreeMap<>(byName);
        next.put(added.bookmark().name(), added);
        return new BookmarkDirectory(next);
    }

    BookmarkDirectory without(String name) {
        SortedMap<String, BookmarkedRows> next = new TreeMap<>(byName);
        next.remove(name);
        return new BookmarkDirectory(next);
    }
}
