package io.tidemark.failover.broker;

import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.Cell;
import io.tidemark.failover.history.broker.Row;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An owner's copy of its broker's positions. Its writer and its watcher share it; it is thread-safe. */
final class Mirror {

    private final long token;
    private final Map<Cell, Long> offsets = new HashMap<>();

    /** The positions whose offset here is from a write that has not been acknowledged. */
    private final Set<Cell> dirty = new HashSet<>();

    private long sequence;
    private long seen;

    /** Creates the mirror of a broker that had no positions when it was claimed. */
    Mirror(long token) {
        this.token = token;
        this.seen = token;
    }

    /** Moves these positions and all dirty ones to a new offset, and returns the write for them. */
    synchronized Write move(Collection<Cell> cells, long offset) {
        dirty.addAll(cells);
        dirty.forEach(cell -> offsets.put(cell, offset));
        return new Write(token, ++sequence, seen, offset, List.copyOf(dirty));
    }

    /** Notes that the latest write was acknowledged. The watch corrects the positions that the write skipped. */
    synchronized void acknowledged() {
        dirty.clear();
    }

    /** Applies the rows of a watch. */
    synchronized void apply(List<Row> rows, long revision) {
        for (Row row : rows) {
            offsets.keySet().removeIf(row::covers);
            dirty.removeIf(row::covers);
        }
        offsets.putAll(Row.cells(rows));
        seen = revision;
    }

    /** Replaces all positions with a listing that was read after the watch of this revision. */
    synchronized void reload(List<Row> rows, long revision) {
        offsets.clear();
        dirty.clear();
        apply(rows, revision);
    }

    synchronized long seen() {
        return seen;
    }

    synchronized Map<Cell, Long> offsets() {
        return Map.copyOf(offsets);
    }
}
