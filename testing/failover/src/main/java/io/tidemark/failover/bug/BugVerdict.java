package io.tidemark.failover.bug;

/**
 * The result of a drill with one seeded bug.
 *
 * @param rounds the number of rounds that were run
 * @param words the failure that shows the bug, or why there is none
 */
public record BugVerdict(SeededBug bug, Kind kind, int rounds, String words) {

    /** Only the first kind is a success. */
    public enum Kind {
        CAUGHT,
        /** The fault did not fail, or failed for another reason. That is a gap in the tests. */
        MISSED,
        /** The bug was not active in the nodes. */
        NOT_THERE,
        /** This machine lacks something that the fault needs. */
        SKIPPED
    }

    /** Returns whether the drill found no problem in the tests. */
    public boolean isGood() {
        return kind == Kind.CAUGHT || kind == Kind.SKIPPED;
    }
}
