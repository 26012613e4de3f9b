package io.tidemark.broker.host.log;

import io.tidemark.broker.host.release.ReflectiveAccess;
import java.util.function.BooleanSupplier;

/**
 * Tells when the messages that a broker has written are part of its log. A DLedger leader's are so only once a majority has them, but
 * RocketMQ counts a POP retry as written even if that wait times out. Thread-safe.
 */
public interface WriteBarrier {
    WriteBarrier NONE = () -> () -> true;

    /** Returns a test of whether the log has all messages that were written before this call. */
    BooleanSupplier place();

    /** Returns the barrier of a {@code DLedgerServer}. */
    static WriteBarrier ofDledger(Object server) {
        Object store = ReflectiveAccess.get(server, "getdLedgerStore");
        ReflectiveAccess.Call written = ReflectiveAccess.method(store, "getLedgerEndIndex");
        ReflectiveAccess.Call committed = ReflectiveAccess.method(store, "getCommittedIndex");
        return () -> {
            long index = (Long) written.get();
            return () -> (Long) committed.get() >= index;
        };
    }
}
