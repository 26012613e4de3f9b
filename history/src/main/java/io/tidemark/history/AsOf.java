package io.tidemark.history;

/**
 * A point in the past: the table after all entries up to a time, or up to a revision.
 *
 * @param value milliseconds since the epoch, or the revision
 */
public record AsOf(boolean isRevision, long value) {

    public static AsOf time(long timeMillis) {
        return new AsOf(false, timeMillis);
    }

    public static AsOf revision(long revision) {
        return new AsOf(true, revision);
    }

    /** Whether the entry with this revision and time was applied at this point. */
    public boolean includes(long revision, long timeMillis) {
        return (isRevision ? revision : timeMillis) <= value;
    }
}
