package io.tidemark.broker.wire;

import java.util.List;

/** The rows of one list or watch response. */
public final class RowPage {
    /** Revision at which the rows were read. */
    public final long revision;

    /** The rows, in the response's order. */
    public final List<Row> rows;

    /** Whether the listing continues after the last row. */
    public final boolean more;

    /** Whether the watch lost changes, so that the caller must list all positions. */
    public final boolean relist;

    public RowPage(long revision, List<Row> rows, boolean more, boolean relist) {
        this.revision = revision;
        this.rows = rows;
        this.more = more;
        this.relist = relist;
    }
}
