package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The specification of the plug-in. It knows what operators, consumers and the network have done, and sees of the plug-in only
 * what they see: offsets, responses and notices.
 *
 * <ol>
 *   <li>Never worse than stock: {@link StockComparison}, {@link TidemarkResets} and {@link DelayOracle}.
 *   <li>Protected in every ordinary failure: {@link Protection}.
 *   <li>Never unprotected in silence: {@link NoticeRules} and {@link Pledges}.
 * </ol>
 */
final class Oracle {
    final Coverage coverage = new Coverage();
    final StockComparison stock;
    final TidemarkResets resets;
    final Protection protection;
    final NoticeRules notices;
    final Pledges pledges;
    final DelayOracle delays;
    final DelayOracle retries;

    /** Whether the {@link Finale} has begun. */
    boolean inFinale;

    /** Whether all faults have been healed, so that no exemption from the second promise may be left. */
    boolean healed;

    /** Whether the topic has been deleted at any broker. That counts as a reset of all rows. */
    boolean topicDeleted;

    private final World world;

    /** Every move of each position, oldest first. */
    private final Map<Position, List<Move>> history = new HashMap<>();

    private boolean rewound;

    Oracle(World world) {
        this.world = world;
        this.stock = new StockComparison(world);
        this.resets = new TidemarkResets(world);
        this.protection = new Protection(world);
        this.notices = new NoticeRules(world);
        this.pledges = new Pledges(world);
        this.delays = new DelayOracle(world, Position.DELAYS);
        this.retries = new DelayOracle(world, Position.RETRIES);
    }

    void exempt(Exemption exemption) {
        world.trace(() -> "exempt: " + exemption);
        coverage.count(exemption);
        if (healed && exemption.promise == 2) {
            throw new Violation(Violation.Kind.LASTING_EXEMPTION, exemption.name());
        }
    }

    /** Whether any position has been reset, deleted or corrected. */
    boolean hasSeenRewind() {
        return rewound || !resets.isEmpty();
    }

    boolean hasSeenRewind(Position position) {
        return topicDeleted
                || resets.hasAnyOf(position)
                || movesAfter(position, 0).anyMatch(move -> !move.resets().isEmpty());
    }

    long highestOffset(Position position) {
        return Math.max(
                resets.highestOffset(position),
                movesAfter(position, 0).mapToLong(Move::offsetOrZero).max().orElse(0));
    }

    Stream<Move> movesAfter(Position position, int id) {
        return history.getOrDefault(position, List.of()).stream().filter(move -> move.id() > id);
    }

    /**
     * Checks the offset that a new consumer gets, and returns where it and its twin start.
     *
     * @throws Violation if the offset breaks a promise
     */
    Start check(SimulatedBroker broker, Position position, @Nullable Long offset) {
        Start start = Start.of(world.setup, broker, position, offset);
        world.trace(start::toString);
        Exemption exemption = protection.exemption(broker, position);
        coverage.starts++;
        if (exemption != null) {
            exempt(exemption);
        }
        Move owed = protection.owed(broker, position);
        if (resets.isFollowed(start, owed)) {
            start = Start.of(world.setup, broker, position, offset);
        } else {
            try {
                stock.check(start);
                pledges.check(start);
                checkProtection(start, owed, exemption);
            } catch (Violation e) {
                throw resets.explain(start, e);
            }
        }
        broker.tables.twin.put(position, start.twinMove().after(owed.resets()).after(earlyResets(start, owed)));
        return start;
    }

    /** Returns the ids of the resets at which a consumer starts, although its twin has lost them and Tidemark need not have had them. */
    private List<Integer> earlyResets(Start start, Move owed) {
        Move twin = start.twinMove();
        if (Objects.equals(start.offset(), twin.offset()) || Objects.equals(start.offset(), owed.offset())) {
            return List.of();
        }
        return movesAfter(start.position(), Math.max(twin.id(), owed.id()))
                .filter(move -> move.kind() == Move.Kind.RESET && Objects.equals(move.offset(), start.offset()))
                .map(Move::id)
                .toList();
    }

    private void checkProtection(Start start, Move owed, @Nullable Exemption exemption) {
        long floor = floor(start.position(), start.queue(), owed);
        // An old broker itself sends a consumer from beyond the queue to its beginning.
        long offset = Math.max(start.own(), Objects.requireNonNullElse(start.offset(), 0L));
        if (offset < floor) {
            throw start.violation(Violation.Kind.UNPROTECTED, "needlessly repeats offset " + (floor - 1));
        }
        boolean isLatest = owed.offset() != null
                && movesAfter(start.position(), owed.id()).findAny().isEmpty();
        if (isLatest && start.own() > owed.offsetOrZero() && stock.needsAny(start, owed)) {
            if (protection.doubts.precedes(start.broker())
                    || (owed.id() > start.broker().duty.id && !start.broker().isSlave())) {
                throw start.violation(Violation.Kind.UNPROTECTED, "needlessly skips offset " + owed.offset());
            }
            exempt(Exemption.CONCURRENT_RESET);
        }
        Duty duty = start.broker().duty;
        long best = floor(start.position(), start.queue(), protection.best(duty, start.position()));
        if (!inFinale && start.twin() < Math.max(floor, best)) {
            coverage.countAtStake(exemption, offset >= best);
        }
        if (exemption != null && offset < best) {
            notices.lostProtection(start, exemption);
        }
        boolean mayBeReset = movesAfter(start.position(), owed.id()).anyMatch(Move::rewinds);
        if (exemption != null
                || mayBeReset
                || owed.offset() == null
                || !owed.offset().equals(start.offset())) {
            duty.unconfirmedRows.add(start.position().row());
        }
    }

    /** Returns the lowest offset at which a broker may resume if it has this move, and perhaps some of the later ones. */
    long floor(Position position, List<Message> queue, Move move) {
        return !queue.contains(move.passed()) || resets.deletes(position, move)
                ? 0
                : movesAfter(position, move.id())
                        .filter(later -> later.kind() != Move.Kind.COMMIT_ON_SLAVE)
                        .mapToLong(Move::offsetOrZero)
                        .reduce(Math.min(move.offsetOrZero(), queue.indexOf(move.passed()) + 1), Math::min);
    }

    /** Records a consumer's commit, and gives it to the twin. */
    Move committed(Start start, long offset) {
        SimulatedBroker broker = start.broker();
        boolean corrected = Math.max(start.twinMove().offsetOrZero(), Objects.requireNonNullElse(start.offset(), 0L))
                > start.queue().size();
        Move.Kind kind =
                corrected ? Move.Kind.CORRECTION : broker.isSlave() ? Move.Kind.COMMIT_ON_SLAVE : Move.Kind.COMMIT;
        resets.movedOn(broker, start.position());
        Move move = move(broker.tables, broker.store, start.position(), kind, offset);
        protection.moved(broker, start.position(), move);
        if (offset > start.own() && offset >= highestOffset(start.position())) {
            protection.slaves.advances.add(move.id());
        }
        return move;
    }

    /** Records a reset at a broker, or a delete if {@code offset} is null, and gives it to the twin. */
    void reset(SimulatedBroker broker, Position position, @Nullable Long offset) {
        resets.movedOn(broker, position);
        protection.moved(broker, position, reset(broker.tables, broker.store, position, offset));
        resets.mayGiveWay(broker);
    }

    /** The same for the file of a stopped broker. */
    Move reset(Tables tables, Store store, Position position, @Nullable Long offset) {
        Move move = move(tables, store, position, Move.Kind.RESET, offset);
        stock.reset(store, position, move.id(), offset, offset);
        resets.doubt(position);
        return move;
    }

    Move move(Tables tables, Store store, Position position, Move.Kind kind, @Nullable Long offset) {
        Move move = tables.twin(position).then(world.newId(), kind, offset, store, position);
        tables.twin.put(position, move);
        history.computeIfAbsent(position, key -> new ArrayList<>()).add(move);
        rewound |= move.rewinds();
        return move;
    }
}
