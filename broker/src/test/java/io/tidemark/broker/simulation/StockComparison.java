package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows which messages each group still needs, and compares where a consumer starts with where its stock twin starts.
 *
 * <ul>
 *   <li>A consumer that starts after its twin passes no message that the group needs.
 *   <li>A consumer that starts before its twin repeats no message that the group has processed or was told to skip.
 * </ul>
 */
final class StockComparison {
    private enum Need {
        NEEDED,
        /** The group needed the message, but a consumer has passed it with the oracle's consent. */
        PASSED,
        /** The operator has left it open whether the group gets the message. */
        OPTIONAL,
        DONE
    }

    private record Key(String group, Message message) {}

    /**
     * @param since the logical time at which the need was set
     * @param reset the id of the reset that set the need, or 0
     * @param retry the retry or POP checkpoint of a message that was delivered but not processed
     */
    private record State(
            Need need, int since, int reset, @Nullable Message retry) {}

    /** An offset that RocketMQ has brought to a log that lacks or has deleted the messages that it refers to. */
    private record Stray(
            int id,
            Position position,
            long offset,
            @Nullable Message logEnd) {}

    private static final State NEW = new State(Need.NEEDED, 0, 0, null);

    private final World world;
    private final Map<Key, State> states = new HashMap<>();
    private final List<Stray> strays = new ArrayList<>();

    /** The ids of the twin's moves that a copy would have replaced if the master's twin had had the row. */
    private final Set<Integer> spared = new HashSet<>();

    StockComparison(World world) {
        this.world = world;
    }

    private State state(Position position, Message message) {
        return states.getOrDefault(new Key(position.group(), message), NEW);
    }

    /** @throws Violation if the consumer does worse than its twin */
    void check(Start start) {
        Set<Exemption> used = EnumSet.noneOf(Exemption.class);
        for (int at = start.twin(); at < start.own(); at++) {
            State state = state(start.position(), start.queue().get(at));
            if (state.need == Need.PASSED || isNeeded(state, start.broker().store)) {
                used.add(excuseSkip(start, state, at));
            }
        }
        for (int at = start.own(); at < start.twin(); at++) {
            State state = state(start.position(), start.queue().get(at));
            if (state.need == Need.DONE) {
                used.add(excuseRepeat(start, state, at));
            }
        }
        used.forEach(world.oracle::exempt);
    }

    private static boolean isNeeded(State state, Store store) {
        return state.need == Need.NEEDED && (state.retry == null || !store.has(state.retry));
    }

    /** Whether a consumer that starts after a move's offset passes a message that the group needs in view of that move. */
    boolean needsAny(Start start, Move move) {
        return start.broker().store.continues(move.logEnd())
                && !isStray(start)
                && start.queue().subList((int) move.offsetOrZero(), start.own()).stream()
                        .map(message -> state(start.position(), message))
                        .anyMatch(state -> isNeeded(state, start.broker().store) && !lacksReset(move, state));
    }

    private static boolean lacksReset(Move move, State state) {
        return state.reset != 0 && !move.resets().contains(state.reset);
    }

    private Exemption excuseSkip(Start start, State state, int at) {
        Move twin = start.twinMove();
        if (state.need == Need.PASSED) {
            return Exemption.TWIN_PASSED_MESSAGE;
        }
        if (lacksReset(twin, state)) {
            return Exemption.TWIN_LOST_RESET;
        }
        if (isStray(start)) {
            return Exemption.OFFSET_OUTLIVED_LOG;
        }
        if ((start.offset() == null && laterMoves(start).anyMatch(move -> move.offset() == null))
                || (state.reset != 0 && world.oracle.resets.lacksDelete(start.position(), twin))) {
            return Exemption.TWIN_LOST_REWIND;
        }
        if (spared.contains(twin.id())) {
            return Exemption.TWIN_MISSED_COPY;
        }
        // Even an older release skips no new message on an intact log.
        boolean plain = state.reset == 0
                && start.offset() != null
                && world.oracle
                        .movesAfter(start.position(), 0)
                        .allMatch(move -> start.broker().store.continues(move.logEnd()));
        if (!plain && world.oracle.protection.hasOlderReleaseRunSince(twin)) {
            return Exemption.OLDER_RELEASE;
        }
        throw start.violation(Violation.Kind.SKIPS, "skips offset " + at);
    }

    private Exemption excuseRepeat(Start start, State state, int at) {
        Move twin = start.twinMove();
        if (twin.offset() == null || twin.id() < state.since) {
            return Exemption.TWIN_SKIPS;
        }
        if (lacksReset(twin, state)) {
            return Exemption.TWIN_LOST_RESET;
        }
        if (!start.broker().store.continues(twin.logEnd())) {
            return Exemption.OFFSET_OUTLIVED_LOG;
        }
        if (laterMoves(start).anyMatch(move -> move.rewinds() && move.offsetOrZero() <= start.own())
                || world.oracle.resets.lacksDelete(start.position(), twin)) {
            return Exemption.TWIN_LOST_REWIND;
        }
        if (start.offset() != null && start.offset() > start.queue().size() && isStray(start)) {
            return Exemption.OFFSET_OUTLIVED_LOG;
        }
        if (spared.contains(twin.id())) {
            return Exemption.TWIN_MISSED_COPY;
        }
        if (world.oracle.protection.hasOlderReleaseRunSince(twin)) {
            return Exemption.OLDER_RELEASE;
        }
        throw start.violation(Violation.Kind.REPEATS, "repeats offset " + at);
    }

    private Stream<Move> laterMoves(Start start) {
        return world.oracle.movesAfter(start.position(), start.twinMove().id());
    }

    private boolean isStray(Start start) {
        return start.offset() != null
                && strays.stream()
                        .anyMatch(stray -> stray.position.equals(start.position())
                                && (stray.id > start.twinMove().id()
                                        || world.oracle
                                                .movesAfter(stray.position, stray.id)
                                                .allMatch(move -> move.kind() == Move.Kind.COMMIT_ON_SLAVE))
                                && stray.offset >= start.own()
                                && start.broker().store.has(stray.logEnd));
    }

    /** Records the offsets in a broker's table that have outlived their log. */
    void findStrays(SimulatedBroker broker) {
        broker.tables.dependencies.forEach((position, message) -> {
            Long offset = Tables.get(broker.tables.own, position);
            if (offset != null && !broker.store.continues(message)) {
                strays.add(new Stray(world.newId(), position, offset, broker.store.last()));
            }
        });
    }

    /** Records that a slave is about to copy its master's tables. */
    void copying(Tables master, Tables slave) {
        slave.twin.forEach((position, move) -> {
            if (move.offset() != null
                    && master.twin(position).offset() == null
                    && master.own.containsKey(position.row())) {
                spared.add(move.id());
            }
        });
    }

    /** Records that a consumer has begun after some messages. */
    void passed(Start start) {
        for (Message message : start.queue().subList(0, start.own())) {
            if (isNeeded(state(start.position(), message), start.broker().store)) {
                states.put(new Key(start.position().group(), message), new State(Need.PASSED, 0, 0, null));
            }
        }
    }

    void processed(Position position, Message message) {
        State before = state(position, message);
        if (before.need != Need.DONE) {
            states.put(new Key(position.group(), message), new State(Need.DONE, world.newId(), before.reset, null));
        }
    }

    /** Records a delivery that the group did not process, and that only {@code retry} brings back. */
    void failed(Position position, Message message, Message retry) {
        states.put(new Key(position.group(), message), new State(Need.NEEDED, 0, 0, retry));
    }

    /** Leaves it open whether the group gets the messages again that a reset has asked for. */
    void waiveRepeats(Store store, Position position) {
        for (Message message : store.queue(position)) {
            State before = state(position, message);
            if (before.need == Need.NEEDED && before.reset != 0) {
                states.put(
                        new Key(position.group(), message), new State(Need.OPTIONAL, before.since, before.reset, null));
            }
        }
    }

    /** Leaves it open whether the group gets the new messages that a reset has passed. */
    void waiveBefore(Store store, Position position, Move reset) {
        List<Message> queue = store.queue(position);
        for (Message message : queue.subList(0, queue.indexOf(reset.passed()) + 1)) {
            states.putIfAbsent(
                    new Key(position.group(), message), new State(Need.OPTIONAL, reset.id(), reset.id(), null));
        }
    }

    boolean isNew(Position position, Message message) {
        return state(position, message).equals(NEW);
    }

    /** Records a reset to somewhere from {@code lowest} to {@code highest}, or a delete if they are null. */
    void reset(Store store, Position position, int id, @Nullable Long lowest, @Nullable Long highest) {
        List<Message> queue = store.queue(position);
        for (int at = 0; at < queue.size(); at++) {
            Need wanted = lowest != null && at < lowest
                    ? Need.DONE
                    : highest != null && at >= highest ? Need.NEEDED : Need.OPTIONAL;
            State before = state(position, queue.get(at));
            if (before.need != wanted || before.reset != 0 || before.retry != null) {
                states.put(new Key(position.group(), queue.get(at)), new State(wanted, id, id, null));
            }
        }
    }
}
