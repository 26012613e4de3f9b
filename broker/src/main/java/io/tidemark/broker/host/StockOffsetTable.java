package io.tidemark.broker.host;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.table.RowNames;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.jspecify.annotations.Nullable;

/** The table of the broker's stock {@code ConsumerOffsetManager}. Changes go through its methods, so that RocksDB follows. */
final class StockOffsetTable implements BrokerOffsets {
    private static final String COMMITTER = "tidemark";

    private final ConsumerOffsetManager manager;
    private final ReflectiveAccess.@Nullable Call removeStored;
    private final ConsumerResets resets;

    /** Whether the manager saves each commit instead of the whole table. */
    private final boolean savesOnlyCommits;

    StockOffsetTable(BrokerController controller, ConsumerResets resets) {
        this.manager = controller.getConsumerOffsetManager();
        this.removeStored = ReflectiveAccess.optionalMethod(manager, "removeConsumerOffset", String.class);
        this.resets = resets;
        this.savesOnlyCommits = Objects.equals(
                        ReflectiveAccess.getIfPresent(controller.getBrokerConfig(), "getConfigManagerVersion"), "v2")
                || ReflectiveAccess.isTrue(controller.getBrokerConfig(), "isPersistConsumerOffsetIncrementally");
    }

    /** Returns the file in which the manager keeps its table, or null if it uses RocksDB. */
    @Nullable
    Path file() {
        String type = manager.getClass().getSimpleName();
        return type.startsWith("RocksDB") || type.endsWith("V2") ? null : Paths.get(manager.configFilePath());
    }

    @Override
    public Map<String, ? extends Map<Integer, Long>> rows() {
        return manager.getOffsetTable();
    }

    @Override
    public void commit(String row, int queueId, long offset) {
        Map<Integer, Long> positions = manager.getOffsetTable().get(row);
        if (positions != null && !RowNames.isReplicated(row)) {
            // The manager would log a warning for each field of the mark's row that gets a smaller value.
            positions.put(queueId, offset);
        }
        manager.commitOffset(COMMITTER, RowNames.group(row), RowNames.topic(row), queueId, offset);
    }

    @Override
    public void remove(String row) {
        Map<Integer, Long> removed = manager.getOffsetTable().remove(row);
        if (removed != null) {
            removed.keySet().forEach(queueId -> cancelReset(row, queueId));
            if (removeStored != null) {
                removeStored.invoke(row);
            }
        }
    }

    @Override
    public void reset(String row, Map<Integer, Long> offsets) {
        offsets.forEach((queueId, offset) -> commit(row, queueId, offset));
        resets.redirect(row, offsets);
    }

    @Override
    public boolean isResetPending(String row, int queueId) {
        return resets.isPending(row, queueId);
    }

    @Override
    public void cancelReset(String row, int queueId) {
        resets.cancel(row, queueId);
    }

    @Override
    public void persist() {
        if (savesOnlyCommits) {
            // A slave copies its master's rows into memory only, so they would be missing after a restart.
            rows().forEach((row, positions) -> {
                if (RowNames.isReplicated(row) && !RowNames.topic(row).isEmpty()) {
                    positions.forEach((queueId, offset) -> commit(row, queueId, offset));
                }
            });
        }
        flush();
    }

    @Override
    public void flush() {
        manager.persist();
    }
}
