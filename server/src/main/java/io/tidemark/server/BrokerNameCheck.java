package io.tidemark.server;

import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.server.settings.SettingsException;
import io.tidemark.table.FrozenOffsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects a {@code brokerName} under which positions are already stored. Requests that name this broker go to the
 * default table, so those positions would become unreachable and RocketMQ's consumers would skip messages.
 *
 * <p>The check runs twice. A node that has just opened has only its last snapshot, or nothing if it is new; the rest of
 * the log is applied once there is a leader. Runs on the node's main thread, which may block.
 */
final class BrokerNameCheck {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerNameCheck.class);

    /** Delay before retrying a rejected read, in ms. The read itself waits for a leader. */
    private static final long PAUSE_MILLIS = 20;

    private final String brokerName;
    private final OffsetStore store;
    private final CompletableFuture<?> ending;

    /** Why the last attempt to read the table failed. */
    private volatile String lastFailure = "no response from the store yet";

    /**
     * @param brokerName the setting, or "" if it is not set, which is always valid
     * @param ending completes when the node must shut down, which ends any wait
     */
    BrokerNameCheck(String brokerName, OffsetStore store, CompletableFuture<?> ending) {
        this.brokerName = brokerName;
        this.store = store;
        this.ending = ending;
    }

    /**
     * Checks the locally loaded table, to reject the name early if possible.
     *
     * @throws SettingsException if positions are stored under that name
     */
    void checkLoaded() throws SettingsException {
        boolean checked = brokerName.isEmpty() || check(ReadConsistency.STALE);
        LOG.debug("brokerName checked against the loaded table: {}", checked);
    }

    /**
     * Checks all committed data, and waits until it can be read.
     *
     * @return false if the node began to shut down first
     * @throws SettingsException if positions are stored under that name
     */
    boolean checkCommitted() throws SettingsException, InterruptedException {
        if (brokerName.isEmpty()) {
            return true;
        }
        while (!ending.isDone()) {
            if (check(ReadConsistency.LINEARIZABLE)) {
                return true;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
    }

    /** Returns the failure that clients get until the committed data has been checked. Thread-safe. */
    StoreFailure whyNotYet() {
        return new StoreFailure(
                FailureKind.UNAVAILABLE,
                "the node cannot check yet whether brokerName=" + brokerName + " matches the stored data: "
                        + lastFailure);
    }

    /** Runs the check, and returns whether the table could be read. */
    private boolean check(ReadConsistency consistency) throws SettingsException {
        CompletableFuture<Optional<FrozenOffsets>> result = table(consistency);
        Object unused = CompletableFuture.anyOf(result, ending).join();
        Optional<FrozenOffsets> table = result.getNow(Optional.empty());
        if (table.isEmpty()) {
            return false;
        }
        long positions = positionsOf(brokerName, table.get());
        if (positions > 0) {
            throw new SettingsException(List.of("brokerName=" + brokerName + ", but positions=" + positions
                    + " are already stored under that name and would become unreachable. Restore the"
                    + " previous setting, or move them first: docs/using/import-and-export.md, \"Change brokerName\""));
        }
        return true;
    }

    private static long positionsOf(String broker, FrozenOffsets table) {
        AtomicLong positions = new AtomicLong();
        table.<RuntimeException>forEachRow((row, offsets) -> {
            if (RowKey.isOfBroker(row, broker)) {
                positions.addAndGet(offsets.size());
            }
        });
        return positions.get();
    }

    /** Reads the table; the result is empty if the read is rejected. */
    private CompletableFuture<Optional<FrozenOffsets>> table(ReadConsistency consistency) {
        CompletableFuture<Optional<FrozenOffsets>> result = new CompletableFuture<>();
        store.readAll(consistency, new TableListener() {
            @Override
            public void completed(FrozenOffsets table) {
                result.complete(Optional.of(table));
            }

            @Override
            public void failed(StoreFailure failure) {
                lastFailure = failure.remark();
                result.complete(Optional.empty());
            }
        });
        return result;
    }
}
