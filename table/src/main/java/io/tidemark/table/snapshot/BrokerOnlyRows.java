package io.tidemark.table.snapshot;

import io.tidemark.core.file.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Valid rows of one kind in a broker's file that only the broker itself uses. They are reported, not imported. */
final class BrokerOnlyRows {

    /** Rows that the note names. A broker may have millions of LMQ rows. */
    private static final int NAMED_MAX = 20;

    private final String kind;
    private final List<String> named = new ArrayList<>();
    private long count;

    BrokerOnlyRows(String kind) {
        this.kind = kind;
    }

    void add(String row) {
        if (count++ < NAMED_MAX) {
            named.add(Excerpt.of(row));
        }
    }

    /** Returns a line with the count and the first names, or empty if there is no such row. */
    Optional<String> note() {
        if (count == 0) {
            return Optional.empty();
        }
        return Optional.of(count + " " + kind + (count == 1 ? " row is" : " rows are")
                + " left to the broker and not imported: " + String.join(", ", named)
                + (count > NAMED_MAX ? " and " + (count - NAMED_MAX) + " more" : ""));
    }
}
