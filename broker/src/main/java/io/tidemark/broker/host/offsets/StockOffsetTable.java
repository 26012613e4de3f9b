package io.tidemark.broker.host.offsets;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.report.Invariant;
import io.tidemark.broker.sync.table.RowNames;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.jspecify.annotations.Nullable;

/**
 * The table of the broker's stock {@code ConsumerOffsetManager}, and the only place in which the plug-in changes it. Changes go through the
 * manager's methods, so that RocksDB follows.
 */
public final class StockOffsetTable implements BrokerOffsets {
    private static final String COMMITTER = "tidemark";

    private final ConsumerOffsetManager manager;
    private final ObservedTable table;

    private final Mode mode;

    /** Whether the manager saves each commit instead of the whole table. */
    private final boolean savesOnlyCommits;

    /** The plug-in's row as such a manager has saved it. Guarded by the {@link TableMark}. */
    private Map<Integer, Long> savedFields = Collections.emptyMap();

    private volatile Runnable beforeWrite = () -> {};

    /** Must be called after the broker has loaded its offsets, and before it starts. */
    public StockOffsetTable(BrokerController controller, Mode mode, Hooks hooks) {
        this.mode = mode;
        this.manager = controller.getConsumerOffsetManager();
        Map<String, ConcurrentMap<Integer, Long>> loaded = manager.getOffsetTable();
        this.table = new ObservedTable(manager, loaded, System::nanoTime);
        hooks.add(() -> Symbol.SET_TABLE.call(manager, table), () -> Symbol.SET_TABLE.call(manager, loaded));
        this.savesOnlyCommits = Objects.equals(Symbol.CONFIG_STORE.call(controller.getBrokerConfig()), "v2")
                || Symbol.SAVES_INCREMENTALLY.isTrue(controller.getBrokerConfig());
    }

    /** Returns the file in which the manager keeps its table, or null if it uses RocksDB. */
    @Nullable
    public Path file() {
        String type = manager.getClass().getSimpleName();
        return type.startsWith("RocksDB") || type.endsWith("V2") ? null : Paths.get(manager.configFilePath());
    }

    /** Sets what runs before each write of the offset file, and before each save to RocksDB that the plug-in asks for. */
    public void beforeWrites(Runnable action) {
        beforeWrite = action;
    }

    /** Sets what may edit each row of another broker's table before RocketMQ copies it. An observer edits none. */
    public void beforeCopies(BiConsumer<String, Map<Integer, Long>> editor) {
        if (mode != Mode.OBSERVE) {
            table.beforeCopies(editor);
        }
    }

    /** Announces each save of the offset file. After an internal error, the broker saves as a stock broker does. */
    public void announceSavesTo(Replicator replicator) {
        if (file() != null) {
            table.onSave(snapshot -> {
                try {
                    Map<String, ConcurrentMap<Integer, Long>> rows = replicator.beforeSave(snapshot);
                    beforeWrite.run();
                    return rows;
                } catch (RuntimeException | Error e) {
                    replicator.failed("saves of offsets", e);
                    return table.view;
                }
            });
        }
    }

    @Override
    public Map<String, ? extends Map<Integer, Long>> rows() {
        return table.view;
    }

    @Override
    public Changes changes() {
        return table.changes();
    }

    @Override
    public void commit(String row, int queueId, long offset) {
        checkChange(row);
        manager.commitOffset(COMMITTER, RowNames.group(row), RowNames.topic(row), queueId, offset);
    }

    @Override
    public boolean replace(String row, @Nullable Map<Integer, Long> expected, Map<Integer, Long> next) {
        checkChange(row);
        ConcurrentMap<Integer, Long> fields =
                savesOnlyCommits ? TableMark.asSaved(next) : new ConcurrentHashMap<>(next);
        if (!fields.equals(table.compute(row, (name, now) -> Objects.equals(now, expected) ? fields : now))) {
            return false;
        }
        if (savesOnlyCommits) {
            // Such a manager may save field by field. The mark is the first field, and must not be ahead of its copy.
            Map<Integer, Long> saved = new TreeMap<>(fields).descendingMap();
            saved.forEach((field, value) -> {
                if (!value.equals(savedFields.get(field))) {
                    commit(row, field, value);
                }
            });
            savedFields = saved;
            fields.putAll(next);
        }
        return true;
    }

    @Override
    public Set<String> takeCopied() {
        return table.takeCopied();
    }

    @Override
    public void remove(String row) {
        checkChange(row);
        Map<Integer, Long> removed = table.remove(row);
        if (removed != null) {
            removed.keySet()
                    .forEach(queueId ->
                            Symbol.ERASE_RESET.call(manager, RowNames.topic(row), RowNames.group(row), queueId));
            Symbol.REMOVE_STORED_ROW.call(manager, row);
        }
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
        if (file() == null) {
            beforeWrite.run();
        }
        manager.persist();
    }

    private void checkChange(String row) {
        Invariant.check(mode != Mode.OBSERVE || row.equals(TableMark.ROW), "an observer changes no offset");
    }
}
