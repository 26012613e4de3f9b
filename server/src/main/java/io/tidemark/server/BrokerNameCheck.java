package io.tidemark.server;

import io.tidemark.core.offset.FrozenOffsets;
import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.server.settings.SettingsException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a {@code brokerName} that came too late. Who names that broker means the default table, so positions that were stored
 * under its name before would not be found, and RocketMQ's consumers would skip messages.
 *
 * <p>It looks twice. What a node has when it opens is its last snapshot; the log behind that is applied once there is a
 * leader, and a new node has nothing yet. On the node's own thread, which may wait.
 */
final class BrokerNameCheck {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerNameCheck.class);

    /** Before it asks again for what was refused; a read waits for a leader by itself. */
    private static final long PAUSE_MILLIS = 20;

    private final String brokerName;
    private final OffsetStore store;
    private final CompletableFuture<?> ending;

    /** Why the table could not be looked at the last time. */
    private volatile String lastFailure = "no response from the store yet";

    /**
     * @param brokerName the setting, or "" for none, which is always right
     * @param ending is done when the node has to end, and nothing is waited for any more
     */
    BrokerNameCheck(String brokerName, OffsetStore store, CompletableFuture<?> ending) {
        this.brokerName = brokerName;
        this.store = store;
        this.ending = ending;
    }

    /**
     * Looks at what the node has by now, to refuse the name early if it can.
     *
     * @throws SettingsException there are positions under that name
     */
    void lookAtLoaded() throws SettingsException {
        boolean looked = brokerName.isEmpty() || look(ReadConsistency.STALE);
        LOG.debug("brokerName checked against the loaded table: {}", looked);
    }

    /**
     * Looks at all that is committed, and waits until that can be read.
     *
     * @return whether it could before the node had to end
     * @throws SettingsException there are positions under that name
     */
    boolean lookAtCommitted() throws SettingsException, InterruptedException {
        if (brokerName.isEmpty()) {
            return true;
        }
        while (!ending.isDone()) {
            if (look(ReadConsistency.LINEARIZABLE)) {
                return true;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
    }

    /** What clients hear while the node has not looked at all that is committed; any thread. */
    StoreFailure whyNotYet() {
        return new StoreFailure(
                FailureKind.UNAVAILABLE,
                "the node cannot check yet whether brokerName=" + brokerName + " matches the stored data: " + lastFailure);
    }

    /** Whether the table could be looked at. */
    private boolean look(ReadConsistency consistency) throws SettingsException {
        CompletableFuture<Optional<FrozenOffsets>> answer = table(consistency);
        Object unused = CompletableFuture.anyOf(answer, ending).join();
        Optional<FrozenOffsets> table = answer.getNow(Optional.empty());
        if (table.isEmpty()) {
            return false;
        }
        long positions = positionsOf(brokerName, table.get());
        if (positions > 0) {
            throw new SettingsException(List.of("brokerName=" + brokerName + ", but positions=" + positions
                    + " are already stored under that name and would become unreachable. Restore the"
                    + " previous setting, or move them first: docs/rocketmq.md, \"Another brokerName\""));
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

    /** The table, or empty when it is refused. */
    private CompletableFuture<Optional<FrozenOffsets>> table(ReadConsistency consistency) {
        CompletableFuture<Optional<FrozenOffsets>> answer = new CompletableFuture<>();
        store.readAll(consistency, new TableListener() {
            @Override
            public void answered(FrozenOffsets table) {
                answer.complete(Optional.of(table));
            }

            @Override
            public void failed(StoreFailure failure) {
                lastFailure = failure.remark();
                answer.complete(Optional.empty());
            }
        });
        return answer;
    }
}
