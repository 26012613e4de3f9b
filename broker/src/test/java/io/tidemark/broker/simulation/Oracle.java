package io.tidemark.broker.simulation;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Knows which messages each group still needs, and checks where a consumer starts against where its stock twin starts.
 *
 * <ul>
 *   <li>A consumer that starts after its twin passes no message that the group needs.
 *   <li>A consumer that starts before its twin repeats no message that the group has processed or was told to skip.
 *   <li>While Tidemark is reachable and the log is intact, no consumer repeats a message whose commit had time to be sent.
 * </ul>
 *
 * <p>What a stock broker gets right only by the luck of its timer is not required; each such case is marked "luck" below.
 */
final class Oracle {
    /** How long an attached master may take to send a commit. */
    static final long SETTLE_MILLIS = 2_500;

    /** A consumer did worse than its twin. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Violation(String message) {
            super(message);
        }
    }

    private enum Need {
        NEEDED,
        /** The group may get the message or not. */
        OPTIONAL,
        DONE
    }

    private record Key(String group, Message message) {}

    /**
     * @param reset the id of the reset that set the need, or 0
     * @param retry the retry or POP checkpoint of a message that was delivered but not processed
     */
    private record State(Need need, int reset, @Nullable Message retry) {}

    /** @param dependency a message that the row's offsets depend on, and that the store's log lacked or had deleted */
    private record Misfit(Store store, String row, Message dependency) {}

    private static final State NEW = new State(Need.NEEDED, 0, null);
    private static final State OPTIONAL = new State(Need.OPTIONAL, 0, null);
    private static final State PROCESSED = new State(Need.DONE, 0, null);

    private final Map<Key, State> states = new HashMap<>();
    /** The processed messages whose commits may not have been sent yet, with the time of the commit. */
    private final Map<Key, Long> unsettled = new HashMap<>();

    /** The logical time at which each message was last processed or skipped by a reset. */
    private final Map<Key, Integer> doneAt = new HashMap<>();

    private final Set<List<Object>> appliedResets = new HashSet<>();
    private int time;
    /** The offsets that clients have committed. */
    private final Map<Position, Set<Long>> committed = new HashMap<>();

    private final Set<Key> settled = new HashSet<>();
    /** The rows that an operator has deleted, or that a broker has lost for good. */
    private final Set<String> deletedRows = new HashSet<>();

    /** The rows that brokers have had with offsets from another log. */
    private final Set<Misfit> misfits = new HashSet<>();

    /** Whether all faults so far are ones after which the plug-in must repeat only the unsent tail. */
    boolean expectsProgress = true;

    /** Whether a release without lineages takes part, whose level of protection then applies. */
    boolean mixesReleases;

    /** Whether every master so far had the log that Tidemark's offsets depended on. */
    boolean logsWereIntact = true;

    private Need need(Tables tables, Store store, Position position, Message message) {
        State state = states.getOrDefault(new Key(position.group(), message), NEW);
        if (state.reset != 0 && (mixesReleases || !tables.hasReset(position, state.reset))) {
            // Luck: the twin has lost the reset, and follows it only if its file happens to be old enough.
            return Need.OPTIONAL;
        }
        if (state.retry != null) {
            // Luck: a twin without an offset has none because its timer has not fired yet.
            boolean lost = !store.log.contains(state.retry) && Tables.get(tables.twin, position) != null;
            return lost ? Need.NEEDED : Need.OPTIONAL;
        }
        return state.need;
    }

    /** @throws Violation if a consumer that starts at {@code start} does worse than one that starts at {@code twinStart} */
    void check(Tables tables, Store store, Position position, int start, int twinStart) {
        boolean comparable = isComparable(tables, store, position);
        boolean mustNotSkip = comparable && (!mixesReleases || logsWereIntact);
        // Luck: a twin without an offset avoids duplicates only by skipping.
        boolean mustNotRepeat = comparable
                && !mixesReleases
                && Tables.get(tables.twin, position) != null
                && !store.movedBack.contains(position);
        List<Message> queue = store.queue(position);
        for (int offset = 0; offset < queue.size(); offset++) {
            Key key = new Key(position.group(), queue.get(offset));
            Need need = need(tables, store, position, key.message);
            String fault = "";
            if (offset < start && need == Need.NEEDED) {
                fault = mustNotSkip && offset >= twinStart ? "skips" : "";
                // Luck: only a later fault can take the twin back to a message that it has passed.
                states.put(key, OPTIONAL);
            } else if (offset < Math.min(start, twinStart)
                    && states.getOrDefault(key, NEW).need == Need.NEEDED
                    && states.getOrDefault(key, NEW).reset != 0) {
                // Luck: the same for a twin that has lost the reset.
                states.put(key, OPTIONAL);
            } else if (offset >= start && need == Need.DONE) {
                // Luck: an offset from before a message was processed passes that message only by accident.
                boolean twinKnows = doneAt.getOrDefault(key, 0) <= tables.committedAt.getOrDefault(position, 0);
                if (mustNotRepeat && offset < twinStart && twinKnows) {
                    fault = "repeats";
                } else if (expectsProgress && settled.contains(key) && !isBeyondQueue(tables, store, position)) {
                    fault = "needlessly repeats";
                }
            }
            if (!fault.isEmpty()) {
                throw new Violation("%s starts at %d and its twin at %d, so it %s offset %d"
                        .formatted(position, start, twinStart, fault, offset));
            }
        }
    }

    private boolean isComparable(Tables tables, Store store, Position position) {
        // Luck: a slave keeps a row that its master has deleted or lost.
        if (Tables.get(tables.own, position) == null && (mixesReleases || deletedRows.contains(position.row()))) {
            return false;
        }
        // Luck: a stock master's offsets from another log spare a replica only until its next copy.
        boolean twinLacksRow = Tables.get(tables.twin, position) == null;
        return misfits.stream()
                .noneMatch(misfit -> misfit.row.equals(position.row())
                        && !store.continues(misfit.dependency)
                        && (twinLacksRow || !misfit.store.equals(store)));
    }

    private static boolean isBeyondQueue(Tables tables, Store store, Position position) {
        return Objects.requireNonNullElse(Tables.get(tables.twin, position), 0L)
                > store.queue(position).size();
    }

    /** Sets a position in both tables, for a consumer or an operator. */
    void commit(Tables tables, Store store, Position position, long offset) {
        if (isBeyondQueue(tables, store, position)) {
            expectsProgress = false;
            store.movedBack.add(position);
            misfits.stream()
                    .filter(misfit -> misfit.row.equals(position.row()))
                    .forEach(misfit -> misfit.store.movedBack.add(position));
        }
        tables.putBoth(position, offset, store.log, now());
        committed.computeIfAbsent(position, key -> new HashSet<>()).add(offset);
    }

    /** Advances and returns a logical clock. */
    private int now() {
        return ++time;
    }

    void processed(String group, Message message, long millis) {
        Key key = new Key(group, message);
        State before = states.getOrDefault(key, NEW);
        states.put(key, new State(Need.DONE, before.reset, null));
        if (before.need != Need.DONE) {
            doneAt.put(key, now());
        }
        unsettled.put(key, millis);
    }

    /** Records a delivery that the group did not process, and that only {@code retry} brings back. */
    void failed(String group, Message message, Message retry) {
        states.put(new Key(group, message), new State(Need.NEEDED, 0, retry));
    }

    boolean isNew(String group, Message message) {
        return !states.containsKey(new Key(group, message));
    }

    /** Applies an operator's reset, or a delete if {@code offset} is null, to both tables. */
    void reset(Tables tables, Store store, Position position, @Nullable Long offset, int id) {
        if (offset == null) {
            tables.own.remove(position.row());
            tables.twin.remove(position.row());
            deletedRows.add(position.row());
        } else {
            commit(tables, store, position, offset);
        }
        tables.addReset(position, id);
        // A group need not follow one reset twice because two brokers have received it.
        boolean isRepeated = !appliedResets.add(List.of(position, id));
        List<Message> queue = store.queue(position);
        for (int at = 0; at < queue.size(); at++) {
            Key key = new Key(position.group(), queue.get(at));
            Need wanted = offset == null || isRepeated ? Need.OPTIONAL : at >= offset ? Need.NEEDED : Need.DONE;
            State before = states.getOrDefault(key, NEW);
            if (!before.equals(wanted == Need.NEEDED ? NEW : PROCESSED) || offset == null) {
                states.put(key, new State(wanted, id, null));
                doneAt.put(key, time);
                settled.remove(key);
                unsettled.remove(key);
            }
        }
    }

    /** Records that a master has lost rows, or that their topic was deleted. */
    void lost(Collection<String> rows) {
        deletedRows.addAll(rows);
    }

    /**
     * Luck: if offsets were committed on messages that this log lacks or has deleted, what the twin skips depends on how recently its timer
     * fired. It gets the offsets of the broker's own table, provided that a client has really committed them.
     */
    void allowForLuck(Tables tables, Store store) {
        tables.dependencies.forEach((row, message) -> {
            if (!store.continues(message)) {
                tables.own.getOrDefault(row, Map.of()).forEach((queueId, offset) -> {
                    tables.twin
                            .computeIfAbsent(row, name -> new HashMap<>())
                            .merge(queueId, offset, (twin, own) -> wasCommitted(row, queueId, own) ? own : twin);
                    misfits.add(new Misfit(store, row, message));
                });
            }
        });
        // Luck: a retry that the log has lost is made up for only if an older copy of the offsets takes over later.
        states.replaceAll((key, state) ->
                state.retry != null && hasLostRetry(tables, store, key, state.retry) ? OPTIONAL : state);
    }

    private boolean wasCommitted(String row, int queueId, long offset) {
        return committed.getOrDefault(Position.of(row, queueId), Set.of()).contains(offset);
    }

    private static boolean hasLostRetry(Tables tables, Store store, Key key, Message retry) {
        Position position = new Position(key.message.topic(), key.group, key.message.queueId());
        int at = store.queue(position).indexOf(key.message);
        return at >= 0
                && !store.log.contains(retry)
                && at < Objects.requireNonNullElse(Tables.get(tables.twin, position), 0L);
    }

    /** Records that an attached master has been running until now. */
    void settle(long millis) {
        unsettled.entrySet().removeIf(commit -> {
            boolean due = millis - commit.getValue() >= SETTLE_MILLIS;
            if (due) {
                settled.add(commit.getKey());
            }
            return due;
        });
    }

    /** Records that the master has ended, which may have lost its latest commits. */
    void masterEnded() {
        unsettled.clear();
    }
}
