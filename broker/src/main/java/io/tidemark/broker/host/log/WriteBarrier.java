package io.tidemark.broker.host.log;

import io.tidemark.broker.host.release.Symbol;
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
        Object store = Symbol.DLEDGER_STORE.get(server);

        return () -> {
            long index = (Long) Symbol.WRITTEN_INDEX.get(store);
            return () -> (Long) Symbol.COMMITTED_INDEX.get(store) >= index;
        };
    }
}
