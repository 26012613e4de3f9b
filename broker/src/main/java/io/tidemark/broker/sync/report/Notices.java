package io.tidemark.broker.sync.report;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.Texts;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.AbstractMap;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes {@link Notice}s to the broker's log at once, and to Tidemark when it is reachable. Thread-safe. */
public final class Notices {
    /** How often a lasting condition is reported again. */
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int NAMED_MAX = 10;

    private final PluginLog logger;
    private final LongSupplier nanoClock;
    private final Map<Notice, Long> raisedNanos = new EnumMap<>(Notice.class);
    /** A hash of the rows that each kind has named last. */
    private final Map<Notice, Integer> namedRows = new ConcurrentHashMap<>();

    /** The texts that Tidemark does not have yet, oldest first. */
    private final Map<Notice, String> unsent = new LinkedHashMap<>();

    /** The kinds and texts of the records that Tidemark's history does not have yet. */
    private final Deque<Map.Entry<String, String>> unsentRecords = new ConcurrentLinkedDeque<>();

    private volatile String latest = "none";

    public Notices(PluginLog logger, LongSupplier nanoClock) {
        this.logger = logger;
        this.nanoClock = nanoClock;
    }

    /**
     * Raises a notice, unless that kind was raised recently.
     *
     * @param details facts as {@code key=value}
     */
    public void raise(Notice notice, String details) {
        raise(notice, details, /* isNews= */ false);
    }

    /** Raises a notice of changes that an operator may have to repeat, unless there are none, or it has just named the same rows. */
    public void raiseFor(Notice notice, SortedSet<String> rows) {
        if (rows.isEmpty()) {
            return;
        }
        String details = "rows=" + rows.size() + " names="
                + rows.stream().limit(NAMED_MAX).collect(Collectors.joining(","));
        boolean isNews = !Integer.valueOf(rows.hashCode()).equals(namedRows.put(notice, rows.hashCode()));
        if (raise(notice, rows.size() > NAMED_MAX ? details + "; the broker's log has all names" : details, isNews)) {
            rows.stream().skip(NAMED_MAX).forEach(row -> logger.info(Texts.label(notice) + " also concerns " + row));
        }
    }

    private boolean raise(Notice notice, String details, boolean isNews) {
        String text = notice.text + " (" + details + ")";
        synchronized (this) {
            long now = nanoClock.getAsLong();
            Long before = raisedNanos.get(notice);
            if (!isNews && before != null && now - before < REPEAT_NANOS) {
                return false;
            }
            raisedNanos.put(notice, now);
            unsent.put(notice, text);
            latest = Texts.label(notice);
        }
        logger.warn("notice=" + Texts.label(notice) + ": " + text);
        return true;
    }

    /** Returns the kind of this process's latest notice, or "none". */
    public String latest() {
        return latest;
    }

    /** Logs an event, and schedules it for Tidemark's history. It raises no alert. */
    public void record(String kind, String text) {
        logger.info(kind + ": " + text);
        unsentRecords.add(new AbstractMap.SimpleEntry<>(kind, text));
    }

    /** Sends what Tidemark does not have yet. */
    public void send(Tidemark tidemark) throws IOException {
        for (Map.Entry<Notice, String> notice = oldest(); notice != null; notice = oldest()) {
            send(tidemark, Texts.label(notice.getKey()), notice.getValue(), false);
            synchronized (this) {
                unsent.remove(notice.getKey(), notice.getValue());
            }
        }
        while (!unsentRecords.isEmpty()) {
            Map.Entry<String, String> first = unsentRecords.getFirst();
            send(tidemark, first.getKey(), first.getValue(), true);
            unsentRecords.remove();
        }
    }

    private void send(Tidemark tidemark, String kind, String text, boolean informational) throws IOException {
        try {
            tidemark.note(kind, Texts.printable(text, Texts.SENTENCE_LENGTH_MAX), informational);
        } catch (RejectedException e) {
            if (e.isTransient()) {
                throw e;
            }
            logger.info("the notice " + kind + " is only in this log: " + e.getMessage());
        }
    }

    private synchronized Map.@Nullable Entry<Notice, String> oldest() {
        return unsent.isEmpty()
                ? null
                : new AbstractMap.SimpleEntry<>(unsent.entrySet().iterator().next());
    }
}
