package io.tidemark.server.audit;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.identity.FoundingRecord;
import io.tidemark.raft.thread.Threads;
import io.tidemark.server.access.Caller;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes who did what, a JSON object a line, to the logger {@value #LOGGER}. Any thread may tell it of an event, and
 * waits for nothing: lines are written by a thread of its own, but for the one of {@link #tellFounding}.
 *
 * <p>What was done has a line each. What was not, like a commit that is refused every few seconds, has one at once and
 * one at the end of the minute that says how often it happened again: nobody shall push older lines out of the files
 * from outside. What comes faster than it can be written is counted, and a line says how much is missing.
 */
public final class AuditLog implements AutoCloseable {

    public static final String LOGGER = "tidemark.audit";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
    private static final Logger OWN_LOG = LoggerFactory.getLogger(AuditLog.class);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /**
     * Of different events in a minute that changed nothing and have a line of their own; those behind them share one.
     */
    private static final int DIFFERENT_MAX = 100;

    private static final AuditEvent OTHERS =
            new AuditEvent(Caller.at(null), "", Map.of(), "", Map.of("remark", "other events, too many to tell each"));

    /** Of events that wait to be written. One may hold a hundred positions: the heap shall not fill with them. */
    private static final int WAITING_MAX = 1_000;

    private static final int CLOSE_SECONDS_MAX = 5;

    private final OffsetStore store;
    private final ScheduledExecutorService thread = Threads.scheduler("tidemark-audit");

    private final Semaphore room = new Semaphore(WAITING_MAX);

    /** Events for which there was no room, since that was last told. */
    private final AtomicLong missing = new AtomicLong();

    /** What happened in this minute and changed nothing, by its {@link AuditEvent#identity}; guarded by itself. */
    private final Map<AuditEvent, Repeated> repeated = new HashMap<>();

    /** @param again how often it has happened since it was written */
    private record Repeated(AuditEvent written, long again) {}

    /** @param store asked for the node's name, and how far it has applied the log */
    public AuditLog(OffsetStore store) {
        this.store = store;
    }

    /**
     * Has an event written.
     *
     * @param revision of its log entry, or {@link AnswerHeader#NO_REVISION}; then the one that the node has applied is
     *     told
     */
    public void tell(AuditEvent event, long revision) {
        Instant now = Instant.now();
        if (room.tryAcquire()) {
            execute(() -> {
                room.release();
                write(now, event, revision, 0);
            });
        } else if (missing.getAndIncrement() == 0) {
            execute(this::tellMissing);
        }
    }

    /**
     * Writes who founded the node's cluster while the node was stopped. The line is written when this returns, so that
     * the node may forget what it says.
     */
    public void tellFounding(FoundingRecord founding) {
        Map<String, Object> about = new LinkedHashMap<>();
        about.put("user", founding.user());
        about.put("clusterId", founding.clusterId());
        about.put("replaced", founding.replaced());
        Caller nobody = new Caller(Caller.ANONYMOUS, "", ""); // it took neither an account nor a connection
        AuditEvent event = new AuditEvent(nobody, founding.command(), about, AuditEvent.SUCCESS, Map.of());
        write(founding.time(), event, founding.index(), 0);
    }

    private void tellMissing() {
        String remark = missing.getAndSet(0) + " events are missing here, they came faster than they could be written";
        AuditEvent gap = new AuditEvent(Caller.at(null), "", Map.of(), "", Map.of("remark", remark));
        write(Instant.now(), gap, AnswerHeader.NO_REVISION, 0);
    }

    /** Has an event written that changed nothing, or counted when it has happened in this minute already. */
    public void tellOnce(AuditEvent event) {
        Instant now = Instant.now();
        boolean beginsMinute;
        AuditEvent told;
        synchronized (repeated) {
            beginsMinute = repeated.isEmpty();
            told = repeated.size() < DIFFERENT_MAX || repeated.containsKey(event.identity()) ? event : OTHERS;
            Repeated earlier = repeated.get(told.identity());
            if (earlier != null) {
                repeated.put(told.identity(), new Repeated(earlier.written(), earlier.again() + 1));
                return;
            }
            repeated.put(told.identity(), new Repeated(told, 0));
        }
        execute(() -> {
            if (beginsMinute) {
                var unused = thread.schedule(this::tellRepeated, 1, TimeUnit.MINUTES);
            }
            write(now, told, AnswerHeader.NO_REVISION, 0);
        });
    }

    /** Ends the minute. */
    private void tellRepeated() {
        Instant now = Instant.now();
        List<Repeated> events;
        synchronized (repeated) {
            events = List.copyOf(repeated.values());
            repeated.clear();
        }
        for (Repeated event : events) {
            if (event.again() > 0) {
                write(now, event.written(), AnswerHeader.NO_REVISION, event.again());
            }
        }
    }

    private void execute(Runnable writing) {
        try {
            thread.execute(writing);
        } catch (RejectedExecutionException e) {
            OWN_LOG.warn("dropped an audit event because the node is stopping", e);
        }
    }

    /** @param times how often it happened after it was written; 0 when it is written for the first time */
    private void write(Instant time, AuditEvent event, long revision, long times) {
        StoreStatus status = store.status();
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("time", time.toString());
        line.put("node", status.nodeId());
        line.put("account", event.caller().account());
        line.put("address", event.caller().address());
        if (!event.caller().certificate().isEmpty()) {
            line.put("certificate", event.caller().certificate());
        }
        line.put("request", event.request());
        line.put("about", event.about());
        line.put("outcome", event.outcome());
        if (times > 0) {
            line.put("again", times);
        } else {
            line.put(
                    "revision",
                    revision == AnswerHeader.NO_REVISION ? status.table().index() : revision);
        }
        line.putAll(event.answer());
        try {
            LOG.info("{}", JSON.writeValueAsString(line));
        } catch (JacksonException e) {
            OWN_LOG.error("an event cannot be written as JSON: {}", line, e);
        }
    }

    /** Writes what it was told of, and how often things have happened since. */
    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        try {
            thread.submit(this::tellRepeated).get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            OWN_LOG.error("could not write the last events to the audit log", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            thread.shutdownNow();
        }
    }
}
