package io.tidemark.broker.sync.lineage;

/**
 * Names a state of a broker's offset table. A master starts a new <i>branch</i> before it changes a table that it took over,
 * and counts the table's states on that branch with the <i>mark</i>. A descendant has a higher mark than its ancestor, but a
 * higher mark on another branch proves nothing.
 */
public final class Version {
    /** The branch of a table that a plug-in without lineages has marked. */
    public static final long UNKNOWN_BRANCH = 0;

    /** No master sends a lower mark. */
    public static final long FIRST_MARK = 2;

    /** The version of a table that has never been marked. */
    static final Version NONE = new Version(UNKNOWN_BRANCH, 0);

    public final long branch;
    /** 0 if the table has never been marked. */
    public final long mark;

    public Version(long branch, long mark) {
        this.branch = branch;
        this.mark = mark;
    }
}
