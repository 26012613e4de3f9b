package io.tidemark.broker.sync;

import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Term;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides until when requests and the broker's own services wait for Tidemark's offsets. The wait has a bound in every role, except for
 * requests in strict mode. Guarded by the {@link Replicator}, except for the {@link #gate}.
 */
final class AttachWait {
    /** A longer gap between two checks is a pause of this process, in which nothing could load. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    final Gate gate;
    private final Context context;
    private final boolean strict;
    private Role role = Role.STARTING;
    private boolean over;
    private long roleNanos;
    private long checkedNanos;

    /** Until when the timeout is postponed after a pause. That happens once for each role. */
    private OptionalLong graceNanos = OptionalLong.empty();

    AttachWait(Context context, boolean strict) {
        this.context = context;
        this.strict = strict;
        this.over = !context.control.changesOffsets;
        this.roleNanos = context.environment.nanos();
        this.checkedNanos = roleNanos;
        this.gate = new Gate(context.attachTimeoutNanos, gateMode(roleNanos));
    }

    /** Whether the broker serves offsets. */
    boolean isOver() {
        return over;
    }

    /** Whether the role is so old that the broker's services have started, and that no late copy of offsets can arrive. */
    boolean isSettled(long nanos) {
        return over && !role.equals(Role.STARTING) && nanos - roleNanos >= SETTLE_NANOS;
    }

    void restart(Role next) {
        role = next;
        over = role.equals(Role.SLAVE) || !context.control.changesOffsets;
        if (role.equals(Role.SLAVE)) {
            context.delivery.stopped();
        }
        roleNanos = context.environment.nanos();
        checkedNanos = roleNanos;
        graceNanos = OptionalLong.empty();
        gate.restart();
        gate.update(gateMode(roleNanos), roleNanos);
    }

    /** Ends the waits that need not or cannot go on. */
    void check(Term term, boolean hasFailed, long nanos) {
        if (nanos - checkedNanos >= PAUSE_NANOS && !graceNanos.isPresent()) {
            long leftNanos = context.attachTimeoutNanos + term.status.watchNanos - (checkedNanos - roleNanos);
            graceNanos = OptionalLong.of(nanos + Math.min(PAUSE_NANOS, leftNanos));
        }
        checkedNanos = nanos;
        if (role.isMaster() && term.status.state == Status.State.ATTACHED) {
            over = true;
        } else if (role.isMaster() && (hasFailed || isOverdue(nanos - roleNanos - term.status.watchNanos, nanos))) {
            timeOut(term);
        } else if (role.equals(Role.STARTING) && gate.hasDelayedFor(context.attachTimeoutNanos, nanos)) {
            // The broker accepts requests although the plug-in cannot tell its role.
            timeOut(term);
            context.notices.raise(Notice.NO_ROLE, "address=" + context.store.broker.address());
        }
        gate.update(gateMode(nanos), nanos);
        long heldNanos = context.delivery.poll(nanos);
        OwnProgress taken = term.taken();
        context.delivery.services.advance(taken.cursors);
        if (isOverdue(heldNanos, nanos) || (role.isMaster() && over)) {
            context.delivery.release(taken.delays);
            if (role.equals(Role.SLAVE)) {
                // The wait has outlasted its master's term, and says nothing about the next.
                context.delivery.stopped();
            }
        }
    }

    private boolean isOverdue(long waitedNanos, long nanos) {
        return waitedNanos >= context.attachTimeoutNanos && nanos - graceNanos.orElse(nanos) >= 0;
    }

    private void timeOut(Term term) {
        if (!over && !strict) {
            over = true;
            term.timedOut();
        }
    }

    private Gate.Mode gateMode(long nanos) {
        if (over) {
            return Gate.Mode.OPEN;
        }
        boolean waitsLongerThanRequests =
                context.attachTimeoutNanos > Gate.DELAY_NANOS_MAX && nanos - roleNanos < context.attachTimeoutNanos;
        return strict || waitsLongerThanRequests ? Gate.Mode.CLOSED : Gate.Mode.DELAY;
    }
}
