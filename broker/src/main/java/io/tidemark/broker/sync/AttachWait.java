package io.tidemark.broker.sync;

import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.master.MasterTerm;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Term;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides until when requests and the broker's own services wait for Tidemark's offsets. The wait has a bound in every role, except for
 * requests in strict mode. Guarded by the {@link Replicator}, except for the {@link #gate}.
 */
final class AttachWait {
    /** A longer gap between two checks is a pause of this process, in which nothing could load. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    final Gate gate;
    private final Context context;
    private final boolean strict;
    private boolean over;
    private long roleNanos;
    private long checkedNanos;

    /** Until when the timeout is postponed after a pause. That happens once for each role. */
    private OptionalLong graceNanos = OptionalLong.empty();

    AttachWait(Context context, boolean strict) {
        this.context = context;
        this.strict = strict;
        this.over = context.observes;
        this.roleNanos = context.nanos();
        this.checkedNanos = roleNanos;
        this.gate = new Gate(context.attachTimeoutNanos, gateMode(roleNanos));
    }

    /** Whether the broker serves offsets. */
    boolean isOver() {
        return over;
    }

    void restart(Role role) {
        over = role.equals(Role.SLAVE) || context.observes;
        if (role.equals(Role.SLAVE)) {
            context.delivery.stopped();
        }
        roleNanos = context.nanos();
        checkedNanos = roleNanos;
        graceNanos = OptionalLong.empty();
        gate.restart();
        gate.update(gateMode(roleNanos), roleNanos);
    }

    /** Ends the waits that need not or cannot go on. */
    void check(@Nullable Term term, boolean hasFailed, long nanos) {
        if (nanos - checkedNanos >= PAUSE_NANOS && !graceNanos.isPresent()) {
            long leftNanos = context.attachTimeoutNanos - (checkedNanos - roleNanos);
            graceNanos = OptionalLong.of(nanos + Math.min(PAUSE_NANOS, leftNanos));
        }
        checkedNanos = nanos;
        MasterTerm master = term instanceof MasterTerm ? (MasterTerm) term : null;
        if (master != null && !over) {
            checkMaster(master, hasFailed, nanos);
        } else if (term == null && gate.hasDelayedFor(context.attachTimeoutNanos, nanos)) {
            serveWithoutRole();
        }
        gate.update(gateMode(nanos), nanos);
        long heldNanos = context.delivery.poll(nanos);
        OwnProgress taken = master == null ? OwnProgress.NONE : master.taken();
        context.services.advance(taken.cursors);
        if (isOverdue(heldNanos, nanos) || (master != null && over)) {
            context.delivery.release(taken.delays);
        }
    }

    private boolean isOverdue(long waitedNanos, long nanos) {
        return waitedNanos >= context.attachTimeoutNanos && nanos - graceNanos.orElse(nanos) >= 0;
    }

    private void checkMaster(MasterTerm master, boolean hasFailed, long nanos) {
        if (master.status().state == Status.State.ATTACHED) {
            over = true;
        } else if (!strict && (hasFailed || isOverdue(nanos - roleNanos, nanos))) {
            over = true;
            master.advanceMark();
            if (!master.awaitsOnlyClaim()) {
                String served = master.hasPreloaded() ? "an earlier state of them" : "the broker's own offsets";
                context.logger.warn("offsets were not loaded from Tidemark within tidemarkAttachTimeoutMillis; serving "
                        + served + " meanwhile. " + master.status().cause);
            }
        }
    }

    /** Bounds the wait of a broker that accepts requests although the plug-in cannot tell its role. */
    private void serveWithoutRole() {
        if (!over && !strict) {
            over = true;
            context.mark.set(TableState.CHANGED_ON_SLAVE);
        }
        context.notices.raise(Notice.NO_ROLE, "address=" + context.broker.address());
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
