package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;

/** RocketMQ's side of one {@link Reset}: the position's offset, its pulls, and its entry in the table of assigned resets. */
final class ResetQueue {
    /** RocketMQ 4 never has an entry, and no POP. */
    private enum Entry {
        NEVER,
        PRESENT,
        OFFERED_TO_POP,
        GONE
    }

    final Broker broker;
    final Environment clock;
    final String row;
    final int id;
    private Entry entry = Entry.NEVER;

    ResetQueue(Broker broker, Environment clock, String row, int id) {
        this.broker = broker;
        this.clock = clock;
        this.row = row;
        this.id = id;
    }

    void assigned() {
        entry = Entry.PRESENT;
    }

    void offerToPop() {
        entry = isAssigned() ? Entry.OFFERED_TO_POP : entry;
    }

    /** Notices that a POP, or a pull that had been waiting, has taken the entry. Returns whether a consumer must have started from it. */
    boolean checkTaken() {
        if (!isAssigned() || broker.consumers().isAssigned(row, id)) {
            return false;
        }
        // A proxy in local mode pops without a request, and a static topic's requests name other queues.
        boolean hasStarted = entry == Entry.OFFERED_TO_POP
                || served() < 0
                || broker.consumers().isStatic(row);
        entry = Entry.GONE;
        return hasStarted;
    }

    /** Removes the entry, so that RocketMQ neither redirects a pull nor ignores a commit. */
    void unassign() {
        if (isAssigned()) {
            entry = Entry.GONE;
            broker.consumers().unassign(row, id);
        }
    }

    /** Returns the offset in the broker's table, or -1. */
    long stored() {
        return Rows.offset(broker.offsets().rows(), row, id);
    }

    /** Returns the offset after the last response to a pull, or -1. With a filter, that is beyond what the pull has asked for. */
    long served() {
        return broker.consumers().pulledTo(row, id);
    }

    boolean hasMessageAt(long offset) {
        return broker.log().contains(RowNames.topic(row), id, offset + 1, Long.MAX_VALUE);
    }

    boolean isServerSide() {
        return broker.consumers().usesServerSide();
    }

    boolean isAssigned() {
        return entry == Entry.PRESENT || entry == Entry.OFFERED_TO_POP;
    }

    boolean isGone() {
        return entry == Entry.GONE;
    }
}
