package io.tidemark.broker.host.offsets;

import io.tidemark.broker.sync.lineage.TableMark;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the map in the broker's {@code ConsumerOffsetManager}, to learn of copies and saves on the threads that make them.
 * RocketMQ copies another broker's offsets with {@link #putAll}. It saves by iterating {@link #entrySet} while it holds the manager's
 * monitor, which it holds for nothing else. Thread-safe.
 */
final class ObservedTable extends ConcurrentHashMap<String, ConcurrentMap<Integer, Long>> {
    private static final long serialVersionUID = 1L;

    /** Learns of a save before it begins. */
    interface SaveListener {
        /** Returns the rows to save. */
        Map<String, ConcurrentMap<Integer, Long>> beforeSave(
                Supplier<Map<String, ConcurrentMap<Integer, Long>>> snapshot);
    }

    private final transient Object manager;

    /** Guarded by itself. */
    private final transient Set<String> copied = new HashSet<>();

    /** Null while it runs, so that it can read the table. Guarded by the manager. */
    private transient @Nullable SaveListener listener;

    private transient volatile BiConsumer<String, Map<Integer, Long>> beforeCopy = (row, positions) -> {};

    ObservedTable(Object manager, Map<String, ConcurrentMap<Integer, Long>> loaded) {
        this.manager = manager;
        super.putAll(loaded);
    }

    void onSave(SaveListener saves) {
        synchronized (manager) {
            listener = saves;
        }
    }

    void beforeCopies(BiConsumer<String, Map<Integer, Long>> editor) {
        beforeCopy = editor;
    }

    @Override
    public void putAll(Map<? extends String, ? extends ConcurrentMap<Integer, Long>> rows) {
        rows.forEach(beforeCopy);
        synchronized (copied) {
            super.putAll(rows);
            copied.addAll(rows.keySet());
        }
    }

    /** Returns the names of the rows that were copied since the last call. */
    Set<String> takeCopied() {
        synchronized (copied) {
            Set<String> names = new HashSet<>(copied);
            copied.clear();
            return names;
        }
    }

    @Override
    public Set<Map.Entry<String, ConcurrentMap<Integer, Long>>> entrySet() {
        SaveListener saves = Thread.holdsLock(manager) ? listener : null;
        if (saves == null) {
            return super.entrySet();
        }
        listener = null;
        try {
            return saves.beforeSave(this::snapshot).entrySet();
        } finally {
            listener = saves;
        }
    }

    /** Reads the mark last, so that it has the stamp of each reset that has ended before its row was read. */
    private Map<String, ConcurrentMap<Integer, Long>> snapshot() {
        Map<String, ConcurrentMap<Integer, Long>> rows = new LinkedHashMap<>();
        forEach((name, positions) -> rows.put(name, new ConcurrentHashMap<>(positions)));
        rows.compute(TableMark.ROW, (name, earlier) -> get(name));
        return rows;
    }
}
