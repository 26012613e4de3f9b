package io.tidemark.broker.gain;

import io.tidemark.broker.sync.port.BrokerOffsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages that consumers do not get again, or on an observer would not have. A later offset is only an <i>offer</i> until a
 * consumer starts at it, because a consumer that keeps running continues from its own memory. Thread-safe.
 */
public final class AvoidedRepeats {
    /** The consumers of one failover share a few records, which follow that of the takeover. */
    private static final long RECORD_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A slave that serves consumers may be about to take over. */
    private static final long SLAVE_RECORD_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int EARLY_MAX = 100_000;

    private static final class Offer {
        /** The table's offset. Once that has changed, a stock broker would have a newer one too. */
        final @Nullable Long own;

        long repeats;

        Offer(@Nullable Long own, long repeats) {
            this.own = own;
            this.repeats = repeats;
        }
    }

    private final BrokerOffsets.Lookup table;
    private final boolean observes;

    /** By row and queue id. Changed only under the lock; a row without an offer is looked up without it. */
    private final Map<String, Map<Integer, Offer>> offers = new ConcurrentHashMap<>();

    /** The positions and popped rows where consumers have started before the merge, for which an observer does not make them wait. */
    private final Set<String> early = new HashSet<>();

    private volatile boolean awaitsMerge;
    private long unrecorded;
    private long postponedNanos;

    public AvoidedRepeats(BrokerOffsets.Lookup table, boolean observes) {
        this.table = table;
        this.observes = observes;
        this.awaitsMerge = observes;
    }

    /** Withdraws all offers, because the broker's role has changed. */
    public synchronized void restart() {
        offers.clear();
        early.clear();
        awaitsMerge = observes;
    }

    /** Forgets the consumers that have started so far: they are counted, or the full mode would not have waited any longer. */
    public synchronized void stopWaiting() {
        early.clear();
        awaitsMerge = false;
    }

    /** Adds to what a consumer gains if it starts while the table has the offset {@code own}. */
    public synchronized void offer(String row, int queueId, @Nullable Long own, long repeats) {
        if (early.contains(row) || early.contains(row + ' ' + queueId)) {
            unrecorded += repeats;
        } else if (repeats > 0) {
            offers.computeIfAbsent(row, first -> new HashMap<>())
                    .merge(
                            queueId,
                            new Offer(own, repeats),
                            (before, more) -> observes ? more : new Offer(own, before.repeats + repeats));
        }
    }

    /** As {@link #offer}, for a slave, which compares the offsets for each query. A repeated query counts once. */
    public synchronized void offerOnce(String row, int queueId, long repeats) {
        Long own = table.get(row, queueId);
        if (repeats > 0) {
            offers.computeIfAbsent(row, first -> new HashMap<>())
                    .merge(
                            queueId,
                            new Offer(own, repeats),
                            (before, next) -> Objects.equals(before.own, own) ? before : next);
        }
    }

    /** Reports a consumer's query of its offset. */
    public synchronized void started(String row, int queueId) {
        Offer offer = offers.getOrDefault(row, Collections.emptyMap()).get(queueId);
        if (offer != null) {
            unrecorded += Objects.equals(offer.own, table.get(row, queueId)) ? offer.repeats : 0;
            offer.repeats = 0;
        } else {
            addEarly(row + ' ' + queueId);
        }
    }

    /** Reports a POP request, which always starts at the broker's offsets, also in its retry topic. */
    public void popped(String topic, String group) {
        if (awaitsMerge || !offers.isEmpty()) {
            for (String prefix : new String[] {"", "%RETRY%" + group + '_', "%RETRY%" + group + '+'}) {
                String row = prefix + topic + '@' + group;
                if (awaitsMerge || offers.containsKey(row)) {
                    startedAll(row);
                }
            }
        }
    }

    private synchronized void startedAll(String row) {
        offers.getOrDefault(row, Collections.emptyMap()).keySet().forEach(queueId -> started(row, queueId));
        offers.remove(row);
        addEarly(row);
    }

    private void addEarly(String name) {
        if (awaitsMerge && early.size() < EARLY_MAX) {
            early.add(name);
        }
    }

    /** Reports a commit, with which a running consumer gives a stock broker its offset too. */
    public void committed(String row, int queueId) {
        if (offers.containsKey(row)) {
            synchronized (this) {
                offers.computeIfPresent(
                        row, (name, queues) -> queues.remove(queueId) != null && queues.isEmpty() ? null : queues);
            }
        }
    }

    /** Returns the text of a record for the history if one is due, and otherwise null. */
    public synchronized @Nullable String takeRecord(
            boolean isAttached, boolean isSlave, Supplier<String> address, long nowNanos) {
        long repeats = unrecorded;
        if (repeats == 0 || !(isAttached || isSlave)) {
            postponedNanos = nowNanos;
        }
        if (nowNanos - postponedNanos < (isSlave ? SLAVE_RECORD_NANOS : RECORD_NANOS)) {
            return null;
        }
        unrecorded = 0;
        return (observes ? "tidemarkMode=full would have saved " : "saved ") + repeats
                + " repeated messages for consumers that started here (master=" + address.get() + " skips=0 mode="
                + (observes ? "observe" : "full") + " repeats=" + repeats + ")";
    }
}
