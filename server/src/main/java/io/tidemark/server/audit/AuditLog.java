package io.tidemark.server.audit;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.identity.BootstrapRecord;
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
 * Writes the audit log, one JSON object per line, to the logger {@value #LOGGER}. Thread-safe. A dedicated thread
 * writes the lines, so callers never block, except in {@link #reportBootstrap}.
 *
 * <p>Each change gets its own line. An event that changed nothing, such as a commit that is rejected every few seconds,
 * gets one line immediately and one with a repeat count at the end of the minute. This keeps clients from rotating
 * older lines out of the files. Events that arrive faster than they can be written are dropped, and a line reports how
 * many.
 */
public final class AuditLog implements AutoCloseable {

    public static final String LOGGER = "tidemark.audit";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
    private static final Logger OWN_LOG = LoggerFactory.getLogger(AuditLog.class);

    /** Most distinct no-change events per minute that get their own line. Further ones share one line. */
    private static final int DIFFERENT_MAX = 100;

    private static final AuditEvent OTHERS = new AuditEvent(
            Caller.at(null), "", Map.of(), "", Map.of("remark", "other events, too many to log individually"));

    /** Most events waiting to be written. Bounds the heap, because one event may hold a hundred positions. */
    private static final int WAITING_MAX = 1_000;

    private static final int CLOSE_SECONDS_MAX = 5;

    private final OffsetStore store;
    private final ScheduledExecutorService thread = Threads.scheduler("tidemark-audit");

    private final Semaphore capacity = new Semaphore(WAITING_MAX);

    /** Events dropped because the queue was full, since the last line that reported them. */
    private final AtomicLong missing = new AtomicLong();

    /** This minute's no-change events, by {@link AuditEvent#identity}; guarded by itself. */
    private final Map<AuditEvent, Repeated> repeated = new HashMap<>();

    /** @param again the number of repetitions since the event was written */
    private record Repeated(AuditEvent written, long again) {}

    /**
     * Creates an audit log.
     *
     * @param store provides the node's name and applied index
     */
    public AuditLog(OffsetStore store) {
        this.store = store;
    }

    /**
     * Queues an event for writing.
     *
     * @param revision the revision of its log entry, or {@link AnswerHeader#NO_REVISION} to log the node's applied
     *     index instead
     */
    public void tell(AuditEvent event, long revision) {
        Instant now = Instant.now();
        if (capacity.tryAcquire()) {
            execute(() -> {
                capacity.release();
                write(now, event, revision, 0);
            });
        } else if (missing.getAndIncrement() == 0) {
            execute(this::writeMissingCount);
        }
    }

    /**
     * Logs who bootstrapped the cluster while the node was stopped. The line is written before this method returns, so
     * the node can then delete its record.
     */
    public void reportBootstrap(BootstrapRecord bootstrap) {
        Map<String, Object> about = new LinkedHashMap<>();
        about.put("user", bootstrap.user());
        about.put("clusterId", bootstrap.clusterId());
        about.put("replaced", bootstrap.replaced());
        if (!bootstrap.reason().isEmpty()) {
            about.put("reason", bootstrap.reason());
        }
        Caller nobody = new Caller(Caller.ANONYMOUS, "", ""); // an offline command has no account or address
        AuditEvent event = new AuditEvent(nobody, bootstrap.command(), about, AuditEvent.SUCCESS, Map.of());
        write(bootstrap.time(), event, bootstrap.index(), 0);
    }

    private void writeMissingCount() {
        String remark =
                missing.getAndSet(0) + " events were dropped because they arrived faster than they could be written";
        AuditEvent gap = new AuditEvent(Caller.at(null), "", Map.of(), "", Map.of("remark", remark));
        write(Instant.now(), gap, AnswerHeader.NO_REVISION, 0);
    }

    /** Queues an event that changed nothing, or only counts it if it has already occurred in this minute. */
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
                var unused = thread.schedule(this::writeRepeatCounts, 1, TimeUnit.MINUTES);
            }
            write(now, told, AnswerHeader.NO_REVISION, 0);
        });
    }

    /** Writes the repeat counts and starts a new minute. */
    private void writeRepeatCounts() {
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

    /** @param times the number of repetitions since the event was first written; 0 for the first line */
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
        line.putAll(event.response());
        try {
            LOG.info("{}", Json.MAPPER.writeValueAsString(line));
        } catch (JacksonException e) {
            OWN_LOG.error("an event cannot be written as JSON: {}", line, e);
        }
    }

    /** Writes the queued events and the pending repeat counts, then stops the thread. */
    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        try {
            thread.submit(this::writeRepeatCounts).get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            OWN_LOG.error("could not write the last events to the audit log", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            thread.shutdownNow();
        }
    }

    /** Creates the mapper for the first line, because that would slow the node's startup. */
    private static final class Json {
        static final JsonMapper MAPPER = JsonMapper.builder().build();
    }
}
