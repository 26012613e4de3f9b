package io.tidemark.server;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import io.tidemark.core.file.FileModes;
import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.server.settings.SettingsException;
import io.tidemark.table.FrozenOffsets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects a {@code brokerName} that would make stored positions unreachable, so that RocketMQ's consumers would skip messages. Requests
 * that name this broker go to the default table. So no position may be stored under that name, and the default table may not have the
 * positions of another broker. The file {@code broker-name} has the name with which the node last served.
 *
 * <p>The check runs twice. A node that has just opened has only its last snapshot, or nothing if it is new; the rest of
 * the log is applied once there is a leader. Runs on the node's main thread, which may block.
 */
final class BrokerNameCheck {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerNameCheck.class);

    /** Delay before retrying a rejected read, in ms. The read itself waits for a leader. */
    private static final long PAUSE_MILLIS = 20;

    private final String brokerName;
    private final Path file;

    /** The name in the file, or "". */
    private final String previous;

    private final OffsetStore store;
    private final CompletableFuture<?> ending;

    /** Why the last attempt to read the table failed. */
    private volatile String lastFailure = "no response from the store yet";

    /**
     * @param brokerName the setting, or "" if it is not set
     * @param ending completes when the node must shut down, which ends any wait
     */
    BrokerNameCheck(String brokerName, Path dataDirectory, OffsetStore store, CompletableFuture<?> ending)
            throws IOException {
        this.file = dataDirectory.resolve("broker-name");
        this.previous = Files.exists(file) ? Files.readString(file).strip() : "";
        this.brokerName = brokerName;
        this.store = store;
        this.ending = ending;
    }

    /**
     * Checks the locally loaded table, to reject the name early if possible.
     *
     * @throws SettingsException if positions would become unreachable
     */
    void checkLoaded() throws SettingsException {
        boolean checked = isUnused() || check(ReadConsistency.STALE);
        LOG.debug("brokerName checked against the loaded table: {}", checked);
    }

    /**
     * Checks all committed data, and waits until it can be read.
     *
     * @return false if the node began to shut down first
     * @throws SettingsException if positions would become unreachable
     */
    boolean checkCommitted() throws SettingsException, InterruptedException, IOException {
        if (isUnused()) {
            return true;
        }
        while (!ending.isDone()) {
            if (check(ReadConsistency.LINEARIZABLE)) {
                if (!brokerName.equals(previous)) {
                    FileModes.replace(
                            Files.writeString(
                                    file.resolveSibling("broker-name.tmp"),
                                    brokerName,
                                    CREATE,
                                    TRUNCATE_EXISTING,
                                    SYNC),
                            file);
                }
                return true;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
    }

    private boolean isUnused() {
        return brokerName.isEmpty() && previous.isEmpty();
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
        long ofPrevious = previous.isEmpty() || previous.equals(brokerName) ? 0 : positionsOf("", table.get());
        if (ofPrevious > 0) {
            throw new SettingsException(List.of("brokerName=" + brokerName + ", but positions=" + ofPrevious
                    + " were stored with brokerName=" + previous
                    + ", and that broker's consumers would no longer find them. Restore the previous setting. If you have renamed the broker itself, delete "
                    + file));
        }
        long positions = brokerName.isEmpty() ? 0 : positionsOf(brokerName, table.get());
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
