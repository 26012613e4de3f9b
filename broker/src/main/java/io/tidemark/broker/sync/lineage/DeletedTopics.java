package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.table.RowNames;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The ends of the log at which topics were deleted. Only the latest deletions have hashes of their topics' names. Immutable. */
public final class DeletedTopics {
    public static final DeletedTopics NONE = anyUpTo(0);

    private static final int NAMED_MAX = 8;

    /** The last position at which any topic may have been deleted, or 0. */
    final long unnamed;

    /** The positions of the later deletions, by the hash of the topic's name. */
    final SortedMap<Long, Long> named;

    DeletedTopics(long unnamed, Map<Long, Long> named) {
        this.unnamed = named.values().stream()
                .sorted(Collections.reverseOrder())
                .skip(NAMED_MAX)
                .reduce(unnamed, Math::max);
        this.named = new TreeMap<>(named);
        this.named.values().removeIf(position -> position <= this.unnamed);
    }

    public static DeletedTopics anyUpTo(long position) {
        return new DeletedTopics(position, Collections.emptyMap());
    }

    public DeletedTopics with(String topic, long position) {
        return with(new DeletedTopics(0, Collections.singletonMap(Lineage.hash(topic), position)));
    }

    public DeletedTopics with(DeletedTopics others) {
        Map<Long, Long> all = new HashMap<>(named);
        others.named.forEach((hash, position) -> all.merge(hash, position, Math::max));
        return new DeletedTopics(Math.max(unnamed, others.unnamed), all);
    }

    /** Moves the later deletions back to a position. */
    public DeletedTopics limitedTo(long end) {
        Map<Long, Long> all = new HashMap<>(named);
        all.replaceAll((hash, position) -> Math.min(position, end));
        return new DeletedTopics(Math.min(unnamed, end), all);
    }

    /** Returns the position of the last deletion of any topic, or 0. */
    public long last() {
        return named.values().stream().reduce(unnamed, Math::max);
    }

    /** Returns the last position at which a row's topic may have been deleted, or 0. A topic's deletion includes its POP retry topics. */
    public long lastOf(String row) {
        return Math.max(
                named.getOrDefault(Lineage.hash(RowNames.topic(row)), unnamed),
                named.getOrDefault(Lineage.hash(RowNames.sourceTopic(row)), unnamed));
    }
}
