package io.tidemark.raft.read;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.GroupChanges;
import io.tidemark.raft.GroupChanges.Change;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The recent changes of the groups that clients are watching. A group's feed starts with its first watch, and ends a
 * minute after its last. Commits cost nothing extra while there is no feed.
 *
 * <p>The table's lock guards this class: the state machine calls it under the write lock, and one watch thread under
 * the read lock.
 */
public final class GroupFeeds {

    /** The number of groups with a feed. A watch of a further group is rejected. */
    public static final int FEEDS_MAX = 32;

    /** Changes per feed. A client that falls further behind must read the group again. */
    static final int CHANGES_MAX = 4_096;

    /** Twice the longest wait of a watch. */
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final class Feed {
        final ArrayDeque<Change> changes = new ArrayDeque<>();

        /** The feed has every change with a higher revision. */
        long from;

        long readNanos;

        Feed(long from) {
            this.from = from;
        }
    }

    private final LongSupplier nanoTime;

    private final Map<String, Feed> feeds = new HashMap<>();

    /** The revision of the last entry that the feeds were told of. */
    private long revision;

    public GroupFeeds(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Announces an entry, and returns whether its changes must be recorded.
     *
     * @param previousRevision the table's revision before the entry
     */
    public boolean beginEntry(long previousRevision, long entryRevision) {
        skipTo(previousRevision);
        revision = entryRevision;
        dropIdle();
        return !feeds.isEmpty();
    }

    /** Records a change of the current entry, and returns its group if that group has a feed. */
    public @Nullable String record(String row, int queueId, long before, long after, long timeMillis) {
        String group = RowKey.group(row);
        Feed feed = feeds.get(group);
        if (feed == null) {
            return null;
        }
        if (feed.changes.size() == CHANGES_MAX) {
            feed.from = feed.changes.remove().revision();
        }
        feed.changes.add(new Change(new PositionKey(row, queueId), before, after, revision, timeMillis));
        return group;
    }

    /**
     * Returns a group's changes after {@code since}, and starts its feed if necessary.
     *
     * @param since negative to only start the feed
     * @throws TooManyFeedsException if the group has no feed, and there are {@link #FEEDS_MAX}
     */
    GroupChanges changes(String group, long since, long tableRevision) {
        skipTo(tableRevision);
        dropIdle();
        if (feeds.size() == FEEDS_MAX && !feeds.containsKey(group)) {
            throw new TooManyFeedsException(FEEDS_MAX, "groups");
        }
        Feed feed = feeds.computeIfAbsent(group, absent -> new Feed(tableRevision));
        feed.readNanos = nanoTime.getAsLong();
        if (since < feed.from || since > tableRevision) {
            return new GroupChanges(since >= 0, List.of());
        }
        return new GroupChanges(
                false,
                feed.changes.stream()
                        .filter(change -> change.revision() > since)
                        .toList());
    }

    private void dropIdle() {
        if (!feeds.isEmpty()) {
            long now = nanoTime.getAsLong();
            feeds.values().removeIf(feed -> now - feed.readNanos > IDLE_NANOS);
        }
    }

    /** Drops all feeds if the table has moved without them, as it does when a snapshot replaces it. */
    private void skipTo(long tableRevision) {
        if (tableRevision != revision) {
            feeds.clear();
            revision = tableRevision;
        }
    }
}
