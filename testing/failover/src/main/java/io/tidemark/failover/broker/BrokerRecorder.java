package io.tidemark.failover.broker;

import io.tidemark.failover.history.broker.Action;
import io.tidemark.failover.history.broker.BrokerHistory;
import io.tidemark.failover.history.broker.BrokerOperation;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Collects the operations of all clients of one broker. Thread-safe. */
public final class BrokerRecorder {

    private final String broker;
    private final long startNanos = System.nanoTime();
    private final Queue<BrokerOperation> operations = new ConcurrentLinkedQueue<>();
    private final Map<Class<?>, Long> successes = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    BrokerRecorder(String broker) {
        this.broker = broker;
    }

    public String broker() {
        return broker;
    }

    /** Returns the operations that have ended so far. */
    public BrokerHistory history() {
        return new BrokerHistory(operations);
    }

    /** Returns a new number above 0, for use as an offset or a session. */
    long uniqueNumber() {
        return numbers.incrementAndGet();
    }

    long elapsedNanos() {
        return System.nanoTime() - startNanos;
    }

    void add(BrokerOperation operation) {
        operations.add(operation);
        if (operation.isOk()) {
            successes.merge(operation.action().getClass(), 1L, Long::sum);
        }
    }

    /** Returns how many actions of one kind have succeeded. */
    long successes(Class<? extends Action> kind) {
        return successes.getOrDefault(kind, 0L);
    }
}
