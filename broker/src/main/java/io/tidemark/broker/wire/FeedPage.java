package io.tidemark.broker.wire;

import java.util.List;

/** What has changed for a broker between two revisions. The rows and the claim were read at the same revision. */
public final class FeedPage {
    /** The revision of a follower that has read nothing yet. */
    public static final long NO_REVISION = -1;

    public final long revision;
    public final MasterClaim claim;

    /** The whole content of each row that has changed. A row without positions was deleted. */
    public final List<Row> rows;

    /** Whether changes are missing, so that the caller must list all rows, and then follow from {@link #revision}. */
    public final boolean relist;

    public FeedPage(long revision, MasterClaim claim, List<Row> rows, boolean relist) {
        this.revision = revision;
        this.claim = claim;
        this.rows = rows;
        this.relist = relist;
    }
}
