package io.tidemark.failover.history.broker;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The positions of one row, as a read returned them.
 *
 * @param name {@code topic@group}
 * @param whole whether the row has no other positions; a whole row without offsets does not exist
 * @param offsets by queue id
 */
public record Row(String name, boolean whole, Map<Integer, Long> offsets) {

    public Row {
        offsets = Collections.unmodifiableMap(new TreeMap<>(offsets));
    }

    /** Returns the offsets of all positions of these rows. */
    public static Map<Cell, Long> cells(Collection<Row> rows) {
        Map<Cell, Long> cells = new HashMap<>();
        for (Row row : rows) {
            row.offsets.forEach((queueId, offset) -> cells.put(new Cell(row.name, queueId), offset));
        }
        return cells;
    }

    /** Returns whether this row gives the position's offset, or shows that the position does not exist. */
    public boolean covers(Cell cell) {
        return name.equals(cell.row()) && (whole || offsets.containsKey(cell.queueId()));
    }
}
