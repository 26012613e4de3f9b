package io.tidemark.raft.read;

import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.BrokerUpdate;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Which rows and claims have changed, for the brokers that slaves follow. A broker's feed starts with its first request,
 * and ends a minute after its last. It holds no offsets: a request reads them from the table.
 *
 * <p>The table's lock guards this class: the state machine calls it under the write lock, and one watch thread under
 * the read lock.
 */
public final class BrokerFeeds {

    /** The number of rows in a feed, and of positions in a result. A client that is further behind lists all rows. */
    static final int SIZE_MAX = 262_144;

    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final class Feed {
        final ChangedRows rows;

        /** The revision of the claim's last change since the feed started, or 0. */
        long claimRevision;

        /** The revision of the last entry that added this feed's broker to {@code changedBrokers}. */
        long changedRevision;

        long readNanos;

        Feed(long from) {
            rows = new ChangedRows(from);
        }
    }

    private final LongSupplier nanoTime;
    private final long heapBytesMax;
    private final Map<String, Feed> feeds = new HashMap<>();

    /** The followed brokers that the last entry changed. Accessed only by the state machine thread. */
    private final List<String> changedBrokers = new ArrayList<>();

    /** The broker of the last changed row. Saves an allocation per row, because rows arrive grouped by broker. */
    private String lastBroker = "";

    /** The revision of the last entry that was announced. */
    private long revision;

    /** Invariant: the sum over all feeds, and at most {@link #heapBytesMax}. */
    private long heapBytes;

    private long sweptNanos;

    /** @param heapBytesMax the limit for all feeds together; beyond it, the largest feed drops its older half */
    public BrokerFeeds(LongSupplier nanoTime, long heapBytesMax) {
        this.nanoTime = nanoTime;
        this.heapBytesMax = heapBytesMax;
        sweptNanos = nanoTime.getAsLong();
    }

    /**
     * Announces an entry.
     *
     * @param previousRevision the table's revision before the entry
     */
    public void beginEntry(long previousRevision, long entryRevision) {
        dropObsolete(previousRevision);
        revision = entryRevision;
        changedBrokers.clear();
    }

    /** Records that the current entry has changed a row. */
    public void rowChanged(String row) {
        if (feeds.isEmpty()) {
            return;
        }
        if (!RowKey.isOfBroker(row, lastBroker)) {
            lastBroker = RowKey.broker(row);
        }
        Feed feed = markChanged(lastBroker);
        if (feed == null) {
            return;
        }
        heapBytes -= feed.rows.heapBytes();
        feed.rows.add(row, revision);
        heapBytes += feed.rows.heapBytes();
        if (feed.rows.size() > SIZE_MAX) {
            shrink(feed);
        }
        while (heapBytes > heapBytesMax) {
            shrink(Collections.max(feeds.values(), Comparator.comparingLong(each -> each.rows.heapBytes())));
        }
    }

    /** Records that the current entry has changed a broker's claim. */
    public void claimChanged(String broker) {
        Feed feed = markChanged(broker);
        if (feed != null) {
            feed.claimRevision = revision;
        }
    }

    /** Passes on each followed broker that the last entry changed. The state machine needs no lock for this. */
    public void forEachChangedBroker(Consumer<String> broker) {
        changedBrokers.forEach(broker);
    }

    /**
     * Returns what has changed for a broker above {@code since}, and starts its feed if necessary.
     *
     * @param since negative to only start the feed
     * @throws TooManyFeedsException if the broker has no feed, and there are as many feeds as a table can have claims
     */
    BrokerUpdate read(String broker, long since, OffsetView table) {
        dropObsolete(table.summary().index());
        if (feeds.size() == Claim.COUNT_MAX && !feeds.containsKey(broker)) {
            throw new TooManyFeedsException(Claim.COUNT_MAX, "brokers");
        }
        Feed feed = feeds.computeIfAbsent(broker, absent -> new Feed(revision));
        feed.readNanos = nanoTime.getAsLong();
        BrokerRows rows = feed.rows.covers(since) && since <= revision
                ? table.wholeRows(broker, feed.rows.above(since), SIZE_MAX)
                : null;
        return new BrokerUpdate(
                Optional.ofNullable(table.claim(broker)),
                feed.claimRevision > since,
                new BrokerChanges(rows == null ? BrokerRows.none(broker) : rows, rows == null));
    }

    private @Nullable Feed markChanged(String broker) {
        Feed feed = feeds.get(broker);
        if (feed != null && feed.changedRevision != revision) {
            feed.changedRevision = revision;
            changedBrokers.add(broker);
        }
        return feed;
    }

    private void shrink(Feed feed) {
        heapBytes -= feed.rows.heapBytes();
        feed.rows.dropOlderHalf();
        heapBytes += feed.rows.heapBytes();
    }

    /** Drops the idle feeds, or all feeds if the table has moved without them, as when a snapshot replaces it. */
    private void dropObsolete(long tableRevision) {
        if (tableRevision != revision) {
            feeds.clear();
            heapBytes = 0;
            revision = tableRevision;
        }
        if (!feeds.isEmpty() && nanoTime.getAsLong() - sweptNanos >= SWEEP_NANOS) {
            sweptNanos = nanoTime.getAsLong();
            feeds.values().removeIf(feed -> sweptNanos - feed.readNanos > GroupFeeds.IDLE_NANOS);
            heapBytes = feeds.values().stream()
                    .mapToLong(feed -> feed.rows.heapBytes())
                    .sum();
        }
    }
}
