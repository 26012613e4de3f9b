package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives from the events whether anything orders a broker's copy of a row and Tidemark's. */
final class Doubts {
    /** The ids of the resets at brokers that must have reached Tidemark. */
    final Set<Integer> storedResets = new HashSet<>();
    /** The logical time at which a master last could keep its own offset of a position in doubt, which then counts as a reset. */
    final Map<Position, Integer> contestedAt = new HashMap<>();

    int masters;
    /** The logical time at which a master last could overwrite offsets that its own do not descend from. */
    int forkedAt;

    private final World world;
    private final Protection protection;

    Doubts(World world, Protection protection) {
        this.world = world;
        this.protection = protection;
    }

    /** Returns why nothing may order the table's row and Tidemark's, or null. */
    @Nullable
    Exemption of(SimulatedBroker broker, Position position) {
        Ancestry ancestry = broker.tables.ancestry;
        if (broker.duty.doubtsSlaves && protection.stored(position).kind() == Move.Kind.COMMIT_ON_SLAVE) {
            return Exemption.LOG_LACKS_CHECKPOINT;
        }
        for (Position queue : position.ofSameRow()) {
            Move own = broker.tables.twin(queue);
            Move later = ancestry.laterCommits.get(queue);
            if (position.isOwn() || (own.id() > broker.duty.id && !broker.isSlave() && protection.hasLoaded(broker))) {
                continue;
            }
            if (later == null
                    && (ancestry.adopted
                            || (ancestry.mergedAt < 0
                                    && own.offset() != null
                                    && protection.stored.containsKey(queue)))) {
                return Exemption.FORKED_TABLE;
            }

            if (Math.max(ancestry.mergedAt, later == null ? 0 : later.id())
                    < contestedAt.getOrDefault(queue, 0)) {
                return Exemption.FORKED_TABLE;
            }
            if (later == null && !storedResets.containsAll(own.resets())) {
                return Exemption.UNSENT_RESET;
            }
            if (!precedes(broker)
                    && !(later == null ? own : later)
                            .resets()
                            .containsAll(protection.stored(queue).resets())) {
                return Exemption.CONCURRENT_RESET;
            }
        }
        return null;
    }

    /** Whether Tidemark must know that it has all of the table with which a broker began its role. */
    boolean precedes(SimulatedBroker broker) {
        return broker.isSlave() ? precedes(broker.tables.ancestry) : broker.duty.precedes;
    }

    boolean precedes(Ancestry table) {
        Duty writer = table.writer;
        return !table.adopted
                && (writer == null
                        || (writer.publishedMillis >= table.writtenMillis + Protection.MARK_MILLIS
                                && table.mergedAt >= forkedAt));
    }

    /** Whether a broker's table and Tidemark's offsets may differ by more than the progress of one of them. */
    boolean hasForked(SimulatedBroker broker) {
        return broker.tables.ancestry.mergedAt < forkedAt
                || Position.ALL.stream().anyMatch(position -> broker.tables.isBeyondQueue(position, broker.store))
                || (!precedes(broker) && world.oracle.hasSeenRewind())
                || broker.tables.twin.values().stream()
                        .anyMatch(move -> !storedResets.containsAll(move.resets()) || !broker.store.has(move.passed()));
    }

    /** Records that a master has got resets from its predecessor's late copy. The predecessor has still not sent them. */
    void gaveLateCopy(SimulatedBroker old) {
        old.tables.ancestry.adopted |=
                old.tables.twin.values().stream().anyMatch(move -> !storedResets.containsAll(move.resets()));
    }
}
