package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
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

    /** The logical time at which a master last could replace Tidemark's offsets with a table that shares no history with them. */
    int declinedAt;

    /** The same for any table, also one with a common history. */
    private int splitAt;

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
        if (beganEmpty(broker, List.of(position))
                && broker.tables.twin(position).id() == 0) {
            // Any offset is later than none.
            return null;
        }
        for (Position queue : position.ofSameRow()) {
            Move own = broker.tables.twin(queue);
            Move later = ancestry.laterCommits.get(queue);
            if (position.isOwn()
                    || (own.id() > broker.duty.id && !broker.isSlave() && protection.followsLoad(broker, own))) {
                continue;
            }
            if (later == null
                    && (ancestry.adopted
                            || (ancestry.mergedAt < 0
                                    && queue.equals(position)
                                    && own.offset() != null
                                    && protection.stored.containsKey(queue)))) {
                return Exemption.FORKED_TABLE;
            }

            if (Math.max(ancestry.mergedAt, later == null ? 0 : later.id()) < contestedAt(queue)) {
                return Exemption.FORKED_TABLE;
            }
            if ((later == null && !storedResets.containsAll(own.resets()))
                    || hasOverwrittenReset(broker, queue, later == null ? own : Move.later(own, later))) {
                return Exemption.UNSENT_RESET;
            }
            if (!precedes(broker)
                    && !isOnlyBehind(broker, queue)
                    && !(later == null ? own : later)
                            .resets()
                            .containsAll(protection.stored(queue).resets())) {
                return Exemption.CONCURRENT_RESET;
            }
        }
        return null;
    }

    /**
     * Whether the table stands at a reset that its twin has lost, and that another master may have overwritten in Tidemark since. A reset
     * can reach Tidemark, and from there the table, before it must.
     *
     * @param last the last move that is known to be later than all of the table's other resets
     */
    private boolean hasOverwrittenReset(SimulatedBroker broker, Position position, Move last) {
        Long own = Tables.get(broker.tables.own, position);
        int loadedAt = broker.tables.ancestry.loadedAt;
        return loadedAt < forkedAt
                && world.oracle
                        .movesAfter(position, last.id())
                        .anyMatch(move -> move.kind() == Move.Kind.RESET
                                && move.id() < loadedAt
                                && !storedResets.contains(move.id())
                                && Objects.equals(move.offset(), own));
    }

    /** Returns the logical time before which a copy of a position is in doubt. */
    int contestedAt(Position position) {
        return Math.max(contestedAt.getOrDefault(position, 0), world.oracle.hasSeenRewind(position) ? splitAt : 0);
    }

    /** Whether a table began empty, and had none of these positions when its broker got its role. */
    static boolean beganEmpty(SimulatedBroker broker, List<Position> positions) {
        return broker.startedEmpty
                && broker.tables.ancestry.era == Ancestry.BLANK
                && (broker.duty.isFirst
                        || positions.stream().allMatch(position -> Tables.get(broker.tables.own, position) == null));
    }

    /** Whether Tidemark's offsets descend from the table's last merge, and have not moved a position below the table's offset. */
    private boolean isOnlyBehind(SimulatedBroker broker, Position position) {
        Ancestry ancestry = broker.tables.ancestry;
        Long own = Tables.get(broker.tables.own, position);
        Move stored = protection.stored(position);
        if (ancestry.adopted || ancestry.mergedAt < Math.max(1, forkedAt)) {
            return false;
        }
        if (own == null) {
            return true;
        }
        return !world.oracle.resets.lacksDelete(position, broker.tables.twin(position))
                && Stream.concat(Stream.of(stored), world.oracle.movesAfter(position, stored.id()))
                        .allMatch(move -> move.offset() != null && own <= move.offsetOrZero());
    }

    /**
     * Records that a master may decline all of Tidemark's offsets. If its table has a common history with them, only the rows that were
     * ever moved back come into doubt. All copies of any other row still differ only by progress.
     */
    void declined(SimulatedBroker master) {
        Ancestry ancestry = master.tables.ancestry;
        if (ancestry.mergedAt <= 0
                || ancestry.adopted
                || ancestry.relatedAt < declinedAt
                || ancestry.era != protection.era) {
            declinedAt = world.newId();
        }
        splitAt = world.newId();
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
                || (!precedes(broker)
                        && Position.ALL.stream()
                                .anyMatch(position ->
                                        world.oracle.hasSeenRewind(position) && !isOnlyBehind(broker, position)))
                || broker.tables.twin.values().stream()
                        .anyMatch(move -> hasInheritedUnsentReset(broker, move) || !broker.store.has(move.passed()));
    }

    /** A reset at a new master is later than all that Tidemark had, so only a reset from before its term can fork the table. */
    private boolean hasInheritedUnsentReset(SimulatedBroker broker, Move move) {
        return move.resets().stream()
                .anyMatch(id -> !storedResets.contains(id) && (broker.isSlave() || id < broker.duty.id));
    }

    /** Records that a master has got resets from its predecessor's late copy. The predecessor has still not sent them. */
    void gaveLateCopy(SimulatedBroker old) {
        old.tables.ancestry.adopted |=
                old.tables.twin.values().stream().anyMatch(move -> !storedResets.containsAll(move.resets()));
    }
}
