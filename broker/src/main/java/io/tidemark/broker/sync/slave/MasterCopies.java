package io.tidemark.broker.sync.slave;

import io.tidemark.broker.sync.decision.Comparison;
import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Descent;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Control;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.Standby;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a slave may trust the mark of the offsets that it copies from its master. A master without the plug-in
 * changes its offsets under an old mark, or has none, and Tidemark's outdated offsets would then seem to be later. So a copy
 * is trusted only if some master has written to Tidemark just before it, or at any time after it, or if its mark has kept running. Thread-safe.
 */
final class MasterCopies {
    /** How long before a copy a write still counts. */
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(Standby.RESTART_MILLIS_MIN);
    /** A member that has had no leader for longer may itself be cut off from one. */
    private static final long ELECTION_MILLIS_MAX = 30_000;

    /** How long a copy may stay unconfirmed while Tidemark is reachable, before the slave logs that. */
    private static final long WARN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The pause between two comparisons with the standby state, per row. It keeps them at about 1 % of a CPU. */
    private static final long RELATION_NANOS_PER_ROW = 200_000;

    private static final long RELATION_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(200);

    private final OwnStore store;
    private final Control control;
    private final Environment environment;
    private final PluginLog logger;
    private final Standby standby;
    /** The rows with a commit of this slave that no copy has replaced. */
    private final Set<String> changedRows = new HashSet<>();

    private boolean hasOwnId;
    /** Whether the table's row has changed since {@link #takeNewlyTrusted}. */
    private boolean newlyTrusted;

    private @Nullable Long writtenNanos;
    /** When the latest copy arrived, unless a write has confirmed it. */
    private @Nullable Long unconfirmedNanos;

    private boolean warned;

    /** The highest lead, in milliseconds, of the claim holder's mark over this slave's monotonic clock. */
    private OptionalLong markLead = OptionalLong.empty();

    private long nextRelationNanos;
    private boolean closed;

    MasterCopies(OwnStore store, Control control, Environment environment, PluginLog logger, Standby standby) {
        this.standby = standby;
        this.nextRelationNanos = environment.nanos();
        this.store = store;
        this.control = control;
        this.environment = environment;
        this.logger = logger;
        // The change of role has dealt with earlier copies.
        store.offsets.takeCopied();
    }

    /** Must be called before a client's commit changes the table. */
    synchronized void beforeCommit(String row) {
        changedRows.add(row);
        store.mark.set(TableState.CHANGED_ON_SLAVE);
    }

    /** Checks for a new copy. */
    synchronized void check() {
        if (closed) {
            return;
        }
        store.mark.acceptRow();
        Set<String> copied = store.offsets.takeCopied();
        if (copied.isEmpty()) {
            return;
        }
        Set<String> untouched = new HashSet<>(store.offsets.rows().keySet());
        untouched.removeAll(copied);
        synchronized (standby) {
            // A copy deletes no row, but it brings the stamps of the master's deletes.
            untouched.stream().filter(standby.witness::wasDeleted).forEach(control::remove);
            standby.copied();
        }
        changedRows.retainAll(untouched);
        if (!changedRows.isEmpty()
                || (store.mark.read().has(TableState.LOST) && untouched.stream().anyMatch(RowNames::isReplicated))) {
            // The copied mark does not cover a row that the master lacks.
            store.mark.set(TableState.CHANGED_ON_SLAVE);
        }
        long now = environment.nanos();
        boolean confirmed = (writtenNanos != null && now - writtenNanos < silenceNanosMax()) || hasRunningMark();
        if (confirmed) {
            trust();
        } else {
            store.record.distrustTable();
        }
        unconfirmedNanos = confirmed ? null : now;
    }

    /** A mark counts milliseconds while the plug-in runs, and stops with it. That shows a live plug-in without Tidemark. */
    private boolean hasRunningMark() {
        if (!markLead.isPresent()) {
            return false;
        }
        long behindNanos = TimeUnit.MILLISECONDS.toNanos(markLead.getAsLong() - lead(store.mark.read().version.mark));
        return behindNanos > -RECENT_NANOS && behindNanos < silenceNanosMax();
    }

    /**
     * A DLedger leader that has lost its majority stops writing, but followers still copy from it. No master without the plug-in can
     * have run since then.
     */
    private long silenceNanosMax() {
        return RECENT_NANOS
                + TimeUnit.MILLISECONDS.toNanos(Math.min(store.log.leaderlessMillis(), ELECTION_MILLIS_MAX));
    }

    private long lead(long mark) {
        return mark - TimeUnit.NANOSECONDS.toMillis(environment.nanos());
    }

    /** Reports a new mark in Tidemark. After a gap in the polls, it can be the old mark of a plug-in that has stopped. */
    synchronized void marked(long mark, long previousPollNanos) {
        if (environment.nanos() - previousPollNanos < RECENT_NANOS) {
            markLead = OptionalLong.of(Math.max(markLead.orElse(Long.MIN_VALUE), lead(mark)));
        }
    }

    /** Checks for a last copy, and leaves the table to the next term. */
    synchronized void close() {
        check();
        closed = true;
    }

    /**
     * Records in the table's row how the table relates to the standby state. A slave of RocketMQ 5.5.0 gets no copies once a consumer
     * has pulled. Its branch would drop out of the lineage, and a restart would lose what it has witnessed.
     */
    synchronized void relate() {
        synchronized (standby) {
            StoredState state = standby.state();
            if (closed || state == null || environment.nanos() - nextRelationNanos < 0 || !mayRelate()) {
                return;
            }
            nextRelationNanos =
                    environment.nanos() + Math.max(RELATION_NANOS_MIN, RELATION_NANOS_PER_ROW * state.rows.size());
            if (isRelated(store.mark.read(), state.lineage)) {
                return;
            }
            Evidence evidence = store.evidence(state.claim);
            if (!evidence.isComplete()) {
                return;
            }
            // A slave changes no offset, just like an observer.
            Descent descent = state.compare(
                    new Comparison(evidence, standby.witness),
                    TableCopy.of(store.offsets),
                    (row, queueId, facts) -> Decision.of(facts.with(Fact.OBSERVER, true)));
            check();
            if (mayRelate() && store.mark.replace(evidence.own, descent.relatedState()) && !evidence.isTrusted()) {
                unconfirmedNanos = null;
                trust();
            }
        }
    }

    /** Only a master's write shows that the standby state is current. A table that has never had an offset precedes any state. */
    private boolean mayRelate() {
        return standby.witness.sawMaster() || isBlank();
    }

    boolean isBlank() {
        if (store.hasOffsets()) {
            return false;
        }
        TableState own = store.mark.read();
        return own.has(TableState.LOST) && !own.has(TableState.CHANGED_ON_SLAVE) && own.store == store.record.id();
    }

    private boolean isRelated(TableState own, Lineage lineage) {
        return own.store == store.record.id()
                && lineage.store != own.store
                && !own.has(TableState.CHANGED_ON_SLAVE)
                && own.version.branch == lineage.latest().branch
                && own.version.mark < lineage.latest().mark
                && lineage.stamps.sharedWith(own.stamps).equals(lineage.stamps);
    }

    private void trust() {
        if (!hasOwnId) {
            // A slave whose store began as a copy of its master's has the master's id.
            store.record.distrustTable();
            hasOwnId = true;
        }
        store.mark.trust(store.record.id());
        store.record.trustDelays();
        newlyTrusted = true;
    }

    /** Returns whether a copy has become trusted since the last call. */
    synchronized boolean takeNewlyTrusted() {
        boolean result = newlyTrusted;
        newlyTrusted = false;
        return result;
    }

    /**
     * Reports a new claim. Its holder has restarted, perhaps from a run without the plug-in, so its writes do not confirm a copy
     * that still has a branch from before.
     */
    synchronized void claimed(Lineage before) {
        markLead = OptionalLong.empty();
        if (before.indexOf(store.mark.read().version.branch) >= 0) {
            unconfirmedNanos = null;
        }
    }

    /** Reports a poll of Tidemark, and whether a master has written since the previous poll, which began at this time. */
    synchronized void polled(boolean written, long previousPollNanos) {
        if (written) {
            writtenNanos = previousPollNanos;
        }
        if (written && (unconfirmedNanos == null || previousPollNanos - unconfirmedNanos > -RECENT_NANOS)) {
            if (unconfirmedNanos != null) {
                trust();
            }
            unconfirmedNanos = null;
            warned = false;
        } else if (!warned && unconfirmedNanos != null && previousPollNanos - unconfirmedNanos >= WARN_NANOS) {
            warned = true;
            logger.warn("this slave's master does not write to Tidemark, so a failover will use the slave's own"
                    + " offsets; check that the master has the plug-in and is attached");
        }
    }
}
