package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.report.Attempts;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import java.util.Collections;

/**
 * RocketMQ's side of one {@link Reset}: the position's offset, its pulls, and its entry in the table of assigned resets. No method throws
 * if RocketMQ does, because that would leave the reset between two states. Each has a result that lets the reset go on.
 */
final class ResetQueue {
    private static final String READING = "following a reset";

    /** Stands for an offset that could never be read. It is not negative, which would mean that the position was deleted. */
    private static final long UNREAD = Long.MAX_VALUE;

    /** RocketMQ 4 never has an entry, and no POP. */
    private enum Entry {
        NEVER,
        PRESENT,
        OFFERED_TO_POP,
        GONE
    }

    private final Broker broker;
    private final Attempts attempts;
    final Environment clock;
    final String row;
    final int id;
    private Entry entry = Entry.NEVER;
    private long lastStored = UNREAD;

    ResetQueue(Broker broker, Attempts attempts, Environment clock, String row, int id) {
        this.broker = broker;
        this.attempts = attempts;
        this.clock = clock;
        this.row = row;
        this.id = id;
    }

    /**
     * Puts a target into the table, and assigns it if this release of RocketMQ can. Takes both back if either fails.
     *
     * @return whether the table has the target
     */
    boolean moveTo(long target) {
        long before = stored();
        if (before == UNREAD) {
            return false;
        }
        if (store(target) && assign(target)) {
            return true;
        }
        // A call can have had its effect before it threw.
        assigned();
        unassign();
        entry = Entry.NEVER;
        if (before >= 0) {
            store(before);
        }
        return stored() == target;
    }

    /** Returns whether the table has taken the offset. */
    boolean store(long offset) {
        boolean isStored =
                attempts.run("storing a reset", () -> broker.offsets().commit(row, id, offset));
        lastStored = isStored ? offset : lastStored;
        return isStored;
    }

    /** Returns false if RocketMQ has thrown. */
    boolean assign(long target) {
        return attempts.run("assigning a reset", () -> {
            if (broker.consumers().assign(row, Collections.singletonMap(id, target))) {
                assigned();
            }
        });
    }

    void assigned() {
        entry = Entry.PRESENT;
    }

    void offerToPop() {
        entry = isAssigned() ? Entry.OFFERED_TO_POP : entry;
    }

    /** Notices that a POP, or a pull that had been waiting, has taken the entry. Returns whether a consumer must have started from it. */
    boolean checkTaken(long target) {
        if (!isAssigned()) {
            return false;
        }
        boolean seemsPresent = entry == Entry.PRESENT && lastStored == target;
        if (attempts.get(READING, () -> broker.consumers().isAssigned(row, id), seemsPresent)) {
            return false;
        }
        // A proxy in local mode pops without a request, and a static topic's requests name other queues.
        boolean hasStarted = entry == Entry.OFFERED_TO_POP
                || attempts.get(
                        READING,
                        () -> broker.consumers().pulledTo(row, id) < 0
                                || broker.consumers().isStatic(row),
                        false);
        entry = Entry.GONE;
        return hasStarted;
    }

    /** Removes the entry, so that RocketMQ neither redirects a pull nor ignores a commit. */
    void unassign() {
        if (isAssigned()) {
            entry = Entry.GONE;
            attempts.run("removing an assigned reset", () -> broker.consumers().unassign(row, id));
        }
    }

    void endLongPolls() {
        attempts.run("ending long polls", () -> broker.consumers().endLongPolls(row, id));
    }

    /** Returns the offset in the broker's table, or -1. */
    long stored() {
        lastStored = attempts.get(READING, () -> Rows.offset(broker.offsets().rows(), row, id), lastStored);
        return lastStored;
    }

    /** Returns the offset after the last response to a pull, or -1. With a filter, that is beyond what the pull has asked for. */
    long served() {
        return attempts.get(READING, () -> broker.consumers().pulledTo(row, id), Reset.NONE);
    }

    boolean hasMessageAt(long offset) {
        return attempts.get(
                READING, () -> broker.log().contains(RowNames.topic(row), id, offset + 1, Long.MAX_VALUE), false);
    }

    boolean isServerSide() {
        return attempts.get(READING, broker.consumers()::usesServerSide, false);
    }

    boolean isAssigned() {
        return entry == Entry.PRESENT || entry == Entry.OFFERED_TO_POP;
    }

    boolean isGone() {
        return entry == Entry.GONE;
    }
}
