package io.tidemark.broker.lag;

import io.tidemark.broker.sync.port.BrokerOffsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Names as few rows as the contract allows, so that a reader that needs more fails its tests. */
final class ExactChanges implements BrokerOffsets.Changes {
    private final Map<String, ? extends Map<Integer, Long>> table;
    private final Map<String, Map<Integer, Long>> seen = new HashMap<>();

    ExactChanges(Map<String, ? extends Map<Integer, Long>> table) {
        this.table = table;
    }

    @Override
    public @Nullable Set<String> take() {
        boolean hasSameRows = seen.keySet().equals(table.keySet());
        Set<String> changed = new HashSet<>();
        seen.keySet().retainAll(table.keySet());
        table.forEach((row, positions) -> {
            if (!positions.equals(seen.put(row, Map.copyOf(positions)))) {
                changed.add(row);
            }
        });
        return hasSameRows ? changed : null;
    }
}
