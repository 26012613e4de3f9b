package io.tidemark.raft.read;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of recently changed rows, in the order of their latest change. A row has one record however often it changes,
 * so a busy broker neither allocates nor pushes out older changes. Not thread-safe.
 */
final class ChangedRows {

    /** Estimated size of a record without its key's characters. The table shares the key until the row is deleted. */
    private static final int RECORD_HEAP_BYTES = 96;

    private static final class Link {
        final String row;
        long revision;
        Link older = this;
        Link newer = this;

        Link(String row) {
            this.row = row;
        }

        void unlink() {
            older.newer = newer;
            newer.older = older;
        }
    }

    /** Closes the ring between the newest and the oldest record. Its revision 0 ends every scan. */
    private final Link end = new Link("");

    private Map<String, Link> links = new HashMap<>();

    /** Invariant: every row that changed at a higher revision has a record. */
    private long from;

    private long heapBytes;

    ChangedRows(long from) {
        this.from = from;
    }

    /** Records a change. Revisions must not decrease. */
    void add(String row, long revision) {
        Link link = links.get(row);
        if (link == null) {
            link = new Link(row);
            links.put(row, link);
            heapBytes += RECORD_HEAP_BYTES + row.length();
        }
        link.unlink();
        link.revision = revision;
        link.older = end.older;
        link.newer = end;
        end.older.newer = link;
        end.older = link;
    }

    /** Returns whether all changes above a revision are known. */
    boolean covers(long since) {
        return since >= from;
    }

    /** Returns the rows that changed above a revision that is {@linkplain #covers covered}, newest first. */
    List<String> above(long since) {
        List<String> rows = new ArrayList<>();
        for (Link link = end.older; link.revision > since; link = link.older) {
            rows.add(link.row);
        }
        return rows;
    }

    void dropOlderHalf() {
        int kept = links.size() / 2;
        while (links.size() > kept) {
            Link oldest = end.newer;
            oldest.unlink();
            links.remove(oldest.row);
            heapBytes -= RECORD_HEAP_BYTES + oldest.row.length();
            from = oldest.revision;
        }
        // A HashMap never shrinks its array.
        links = new HashMap<>(links);
    }

    int size() {
        return links.size();
    }

    /** Returns the estimated heap usage, in bytes. */
    long heapBytes() {
        return heapBytes;
    }
}
