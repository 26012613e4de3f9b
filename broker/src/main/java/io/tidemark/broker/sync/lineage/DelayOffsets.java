package io.tidemark.broker.sync.lineage;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How far each delay level has been delivered. Immutable. */
public final class DelayOffsets {
    public static final DelayOffsets NONE = new DelayOffsets(Collections.emptyMap());

    /** By level, in ascending order. A level without deliveries is left out. */
    public final SortedMap<Integer, Long> byLevel;

    public DelayOffsets(Map<Integer, Long> offsets) {
        SortedMap<Integer, Long> delivered = new TreeMap<>(offsets);
        delivered.entrySet().removeIf(level -> level.getKey() < 1 || level.getValue() <= 0);
        byLevel = Collections.unmodifiableSortedMap(delivered);
    }

    /** Returns the higher offset of each level. */
    public DelayOffsets max(DelayOffsets other) {
        Map<Integer, Long> higher = new HashMap<>(byLevel);
        other.byLevel.forEach((level, offset) -> higher.merge(level, offset, Math::max));
        return new DelayOffsets(higher);
    }

    /** Returns the number of messages that these offsets have passed and the others have not. */
    public long leadOver(DelayOffsets other) {
        return byLevel.entrySet().stream()
                .mapToLong(level -> Math.max(0, level.getValue() - other.byLevel.getOrDefault(level.getKey(), 0L)))
                .sum();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DelayOffsets && ((DelayOffsets) other).byLevel.equals(byLevel);
    }

    @Override
    public int hashCode() {
        return byLevel.hashCode();
    }
}
