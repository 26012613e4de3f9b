package io.tidemark.broker.survivor;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.report.SkippedRanges;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Counts and reports the messages that survivors have not skipped, or that they have skipped on an observer. Thread-safe. */
public final class SavedMessages {
    /** The survivors of one failover share a few records, which follow that of the takeover. */
    private static final long RECORD_NANOS = TimeUnit.SECONDS.toNanos(5);

    final boolean observes;

    private final Supplier<String> address;
    private final BiConsumer<String, String> history;
    private final PluginLog logger;
    private final AtomicLong total = new AtomicLong();

    /** Guarded by itself, as are additions to the total, so that a count never lacks its ranges. */
    private final SkippedRanges skipped = new SkippedRanges("");

    // The following fields belong to the thread that calls record.
    private long recorded;
    private long postponedNanos;

    /** @param history takes the kind and the text of a record for Tidemark's history */
    public SavedMessages(
            boolean observes, Supplier<String> address, BiConsumer<String, String> history, PluginLog logger) {
        this.observes = observes;
        this.address = address;
        this.history = history;
        this.logger = logger;
    }

    /** Returns the number of messages since the process started. */
    public long total() {
        return total.get();
    }

    void found(GroupQueue position, long offset, long resume) {
        logger.info("a consumer's offset counts messages that this master never got; "
                + (observes ? "tidemarkMode=full would send" : "sending") + " it back: " + position + " offset="
                + offset
                + " resume=" + resume);
    }

    /** Adds the messages from one offset up to another, which is excluded. */
    void add(GroupQueue position, long from, long to) {
        if (!observes) {
            total.addAndGet(to - from);
            return;
        }
        logger.info("a consumer skips messages, because its offset counts some that this master never got: " + position
                + " skips=" + (to - from) + " resume=" + from);
        synchronized (skipped) {
            skipped.add(position.group, position.topic, position.queueId, from, to - 1);
            total.addAndGet(to - from);
        }
    }

    /** Records the messages that were added since the last record, once the broker has been attached for a while. */
    public void record(boolean isAttached, long nowNanos) {
        long added = total.get() - recorded;
        if (added == 0 || !isAttached) {
            postponedNanos = nowNanos;
        } else if (nowNanos - postponedNanos >= RECORD_NANOS) {
            List<String> notes;
            synchronized (skipped) {
                notes = skipped.takeNotes();
                added = total.get() - recorded;
            }
            notes.forEach(note -> history.accept(SkippedRanges.KIND, note));
            recorded += added;
            postponedNanos = nowNanos;
            history.accept(
                    "survivors",
                    (observes ? "tidemarkMode=full would have saved " : "saved ") + added
                            + " messages from being skipped by consumers that outlived the previous master (master="
                            + address.get() + " skips=" + added + " mode=" + (observes ? "observe" : "full") + ")");
        }
    }
}
