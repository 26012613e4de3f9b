package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What a new master takes before its first merge, each time with a {@link Preload}: its standby state, and the offsets of a silent
 * master whose claim it waits for. Reports if consumers were served before that. Belongs to the thread {@code tidemark-sync}, except
 * for the accessors of the volatile fields.
 */
final class Preloader {
    private final OwnStore store;
    private final Notices notices;
    private final PluginLog logger;
    private final ServedOffsets served;
    private final MasterProgress delays;

    private volatile @Nullable Standby standby;

    /** Whether nothing is left to load: the table has the offsets of the claim's silent holder, or Tidemark has none. */
    private volatile boolean complete;

    /** Whether a consumer has asked for an offset before the first merge. */
    private volatile boolean servedEarly;

    private volatile boolean merged;

    /** Whether the previous master is known to end its long polls when it is deposed. */
    volatile boolean followsEndedPolls;

    private boolean late;

    /** The claim of the state that the table has taken. */
    private volatile @Nullable MasterClaim taken;

    Preloader(
            OwnStore store,
            Notices notices,
            PluginLog logger,
            ServedOffsets served,
            MasterProgress delays,
            @Nullable Standby standby) {
        this.store = store;
        this.notices = notices;
        this.logger = logger;
        this.served = served;
        this.delays = delays;
        this.standby = standby;
    }

    /** Returns the standby until the first merge. */
    @Nullable
    Standby standby() {
        return standby;
    }

    /** Reports that requests no longer wait. */
    void timedOut(String cause) {
        if (!complete) {
            logger.warn("offsets were not loaded from Tidemark within tidemarkAttachTimeoutMillis; serving "
                    + (taken != null ? "an earlier state of them" : "the broker's own offsets") + " meanwhile. "
                    + cause);
        }
    }

    /** Reports that Tidemark has neither a claim nor a position of this broker. */
    void foundNothing() {
        complete = true;
    }

    boolean hasServedEarly() {
        return servedEarly;
    }

    /** Whether a consumer was served before later offsets were found. */
    boolean wasLate() {
        return late;
    }

    /** Reports that a consumer gets an offset. */
    void serving() {
        if (!merged) {
            servedEarly = true;
        }
    }

    void takeStandby(Origin origin) {
        Standby former = standby;
        StoredState state = former == null ? null : former.state();
        if (former != null && state != null) {
            origin.witness = former.witness;
            take(origin, state, "standby");
        }
    }

    /** Watching a silent holder takes most of the time for which a request can wait, so its offsets are taken meanwhile. */
    void takeFromSilentHolder(Origin origin, Tidemark tidemark, Evidence evidence) throws IOException {
        if (complete || !mayTake(evidence)) {
            return;
        }
        MasterClaim claim = evidence.claim;
        MasterClaim last = taken;
        if (last != null
                && last.token == claim.token
                && last.sequence == claim.sequence
                && tidemark.watch(0, 0).rows.isEmpty()) {
            complete = true;
            return;
        }
        StoredState state = StoredState.read(tidemark, claim);
        complete = state != null && state.claim.sequence == claim.sequence && take(origin, state, "tidemark");
    }

    private static boolean mayTake(Evidence evidence) {
        return evidence.isComplete() && !evidence.facts.has(Fact.OBSERVER);
    }

    /** Returns whether the broker has all that the state depends on. */
    private boolean take(Origin origin, StoredState state, String source) {
        Evidence evidence = store.evidence(state.claim, origin.state, origin.logEnd, state.rows.values());
        followsEndedPolls = evidence.lineage.endsPolls && evidence.isTrusted();
        if (!mayTake(evidence) || evidence.isOfOtherCluster()) {
            return false;
        }
        origin.beforeChange.run();
        delays.preload(evidence);
        int positions = new Preload(store, origin, served, evidence).run(state);
        store.broker.catalog().restoreTopics(state.rows.keySet(), state.lineage.topicDeletedPosition);
        taken = state.claim;
        reportIfLate(positions);
        logger.info(
                "preloaded source=" + source + " revision=" + state.revision + " taken=" + positions + " " + evidence);
        return true;
    }

    /** Reports a merge that has found later offsets for this many positions. */
    void merged(int outdated) {
        reportIfLate(outdated);
        merged = true;
        standby = null;
    }

    /** Reports that RocketMQ has replaced the table, so that no merge can show what its consumers have missed. */
    void tableReplaced() {
        if (servedEarly && !merged && !complete) {
            notices.raise(Notice.LATE_LOAD, "address=" + store.broker.address());
        }
    }

    private void reportIfLate(int outdated) {
        if (servedEarly && !merged && outdated > 0) {
            late = true;
            notices.raise(Notice.LATE_LOAD, "positions=" + outdated + " address=" + store.broker.address());
        }
    }
}
