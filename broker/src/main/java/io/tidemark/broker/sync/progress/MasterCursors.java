package io.tidemark.broker.sync.progress;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.lineage.Cursors;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;

/**
 * The cursors of one master's term: those that it takes from Tidemark, and those that it publishes. Belongs to the thread {@code
 * tidemark-sync}, except for {@link #taken}.
 */
public final class MasterCursors {
    private final Broker broker;
    private final HeldServices services;
    private final Notices notices;
    private final Role role;

    private volatile Cursors taken = Cursors.NONE;

    /** The taken cursors that the services have not reached yet. */
    private Cursors unreached = Cursors.NONE;

    private boolean merged;
    private boolean late;

    public MasterCursors(Broker broker, HeldServices services, Notices notices, Role role) {
        this.broker = broker;
        this.services = services;
        this.notices = notices;
        this.role = role;
    }

    /** Takes what the evidence of an earlier state proves. */
    public void preload(Evidence evidence) {
        // The name of POP's system topic includes that of the cluster.
        if (!merged && proves(evidence) && evidence.lineage.cluster.equals(Lineage.clusterName(broker.cluster()))) {
            Cursors stored = evidence.lineage.cursors;
            taken = taken.advancedTo(Cursors.of(
                    services.all(), service -> service.resumeAt(stored.get(service), evidence.provenPosition)));
            unreached = taken;
        }
    }

    public static boolean proves(Evidence evidence) {
        return evidence.log == Evidence.Log.SAME && evidence.isTrusted() && evidence.uncopied.isEmpty();
    }

    /**
     * Takes what the evidence proves, and reports work that is repeated all the same. Only the first merge does so. A later one would
     * find this master's own cursors, or those that an operator's file has overruled.
     *
     * @return whether Tidemark has a later cursor that the evidence does not prove
     */
    public boolean take(Evidence evidence, boolean followsStart) {
        if (merged) {
            return false;
        }
        preload(evidence);
        merged = true;
        Cursors begun = services.begun();
        if (followsStart && begun != null && !role.isActing()) {
            late = report(Notice.LATE_LOAD, taken.aheadOf(begun));
        }
        Cursors stored = Cursors.of(services.all(), evidence.lineage.cursors::get);
        return !proves(evidence)
                && report(
                        evidence.objection(), stored.aheadOf(services.current()).aheadOf(taken));
    }

    private boolean report(Notice notice, Cursors missed) {
        // The merge raises that one, with the name of a row.
        if (!missed.isEmpty() && notice != Notice.UNCOPIED) {
            notices.raise(
                    notice,
                    "repeatingServices=" + String.join(",", missed.byName.keySet()) + " address=" + broker.address());
        }
        return !missed.isEmpty();
    }

    /** Whether a service was free to begin before a later cursor was found. */
    public boolean wasLate() {
        return late;
    }

    /** Thread-safe. */
    public Cursors taken() {
        return taken;
    }

    /** An acting master writes to other brokers, whose logs no checkpoint covers, so it only passes on what it took. */
    public Cursors toPublish() {
        Cursors own = role.isActing() ? Cursors.NONE : services.current();
        unreached = unreached.aheadOf(own);
        return own.advancedTo(unreached);
    }
}
