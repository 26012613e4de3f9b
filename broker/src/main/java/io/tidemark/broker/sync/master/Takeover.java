package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.progress.MasterCursors;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.sync.term.TakeoverFacts;
import io.tidemark.broker.wire.MasterClaim;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Describes a promotion or restart for Tidemark's history. Not thread-safe. */
final class Takeover {
    /** An attached master writes every second, and a busy cluster can delay that by a few more. */
    private static final long STALE_MILLIS = 5_000;

    private final OwnStore store;
    private final Notices notices;
    private final TakeoverFacts succession;
    private final MasterProgress delays;

    /** Null once the takeover has been recorded, which frees its rows. */
    private @Nullable Standby standby;

    private boolean recorded;

    Takeover(
            OwnStore store,
            Notices notices,
            TakeoverFacts succession,
            MasterProgress delays,
            @Nullable Standby standby) {
        this.delays = delays;
        this.store = store;
        this.notices = notices;
        this.succession = succession;
        this.standby = standby;
    }

    /** Reports a claim that is not this term's. It may be that of an earlier term of the same takeover. */
    void saw(MasterClaim claim) {
        if (!recorded && (succession.previous == null || !claim.owner.equals(store.broker.address()))) {
            succession.previous = claim;
        }
    }

    /**
     * Records the term's first merge, once the number of delayed messages is known too.
     *
     * @param hasTaken whether the table has any of Tidemark's offsets
     * @param late whether consumers had begun without some of those offsets
     * @param timedOut whether the full mode has stopped waiting for Tidemark by now
     */
    void merged(Evidence evidence, MergeReport merge, boolean hasTaken, boolean late, boolean timedOut) {
        if (showsOtherMaster(evidence)) {
            succession.followsOtherMaster = true;
        }
        if (!recorded && evidence.facts.has(Fact.OBSERVER)) {
            delays.onLoaded(observed(evidence, timedOut));
        } else if (!recorded) {
            delays.countAvoided(taken(evidence, merge, hasTaken, late || delays.wasLate()));
        }
        MasterClaim previous = succession.previous;
        if (previous != null && previous.acting && store.broker.deliversWhileActing()) {
            notices.record(
                    "remote-escape",
                    "may repeat the delayed messages that its acting slave has delivered (slave=" + previous.owner
                            + ")");
        }
        recorded = true;
        standby = null;
        succession.hasAttached = true;
        succession.previous = null;
    }

    /** A later state of this store counts as another master's. A slave that has acted as master has stored no messages of its own. */
    private boolean showsOtherMaster(Evidence evidence) {
        MasterClaim previous = succession.previous;
        if (previous != null && previous.acting) {
            return evidence.log != Evidence.Log.SAME;
        }
        return evidence.log == Evidence.Log.SHORT
                || store.record.isOlderThan(evidence.lineage)
                || (!evidence.claim.lineage.isEmpty() && !store.record.hasTailOf(evidence.lineage));
    }

    private LongConsumer taken(Evidence evidence, MergeReport merge, boolean hasTaken, boolean late) {
        String facts = facts(evidence);
        String outcome;
        String text;
        if (isStale(evidence)) {
            outcome = "stale";
            text = "the previous master had stopped writing to Tidemark before it ended";
        } else if (late) {
            outcome = "late";
            text = "served consumers before it had loaded Tidemark's newest offsets";
        } else {
            outcome = "protected";
            text = evidence.facts.has(Fact.UP_TO_DATE) && !hasTaken
                    ? "its own offsets were at least as new as Tidemark's"
                    : "resumed from Tidemark's offsets";
        }
        Notice objection = merge.objection != null ? merge.objection : evidence.objection();
        long own = avoidedWrites(evidence, late);
        return delayed -> {
            boolean kept = merge.objection != null || delays.hasDeclined();
            long repeats = store.broker.deliveries(delayed) + (delays.hasDeclined() ? 0 : own);
            if (!facts.isEmpty()) {
                notices.record(
                        "takeover",
                        (kept ? "did not take all of Tidemark's offsets, because " + reason(objection) : text) + " ("
                                + facts + "avoided=" + repeats + " outcome=" + (kept ? "kept" : outcome)
                                + " delayed=" + delayed + " declined=" + merge.declined
                                + ")");
            }
        };
    }

    private Consumer<@Nullable DelayOffsets> observed(Evidence evidence, boolean late) {
        String facts = facts(evidence);
        DelayOffsets proven = late ? DelayOffsets.NONE : evidence.delaysToTake();
        long own = avoidedWrites(evidence, late);
        return loaded -> {
            long repeats = own + (loaded == null ? 0 : store.broker.deliveries(proven.leadOver(loaded)));
            boolean unknown = evidence.log == Evidence.Log.SAME && !evidence.isTrusted();
            String text = unknown
                    ? "cannot tell what tidemarkMode=full would have saved, because the broker's offsets were replaced since it last saved them with the plug-in"
                    : "tidemarkMode=full would have saved " + repeats + " repeated messages of the broker's own";
            if (!facts.isEmpty()) {
                notices.record(
                        "observed",
                        text + " (" + facts + "avoided=0 outcome=observed repeats=" + repeats
                                + (unknown ? " estimate=none " : " ") + evidence + ")");
            }
        };
    }

    /** Counts none of the own services' writes if Tidemark's cursors may cover only a part, whose size is unknown. */
    private long avoidedWrites(Evidence evidence, boolean late) {
        boolean hasCursors = MasterCursors.proves(evidence) && !evidence.lineage.cursors.isEmpty();
        return hasCursors && !late && !isStale(evidence) ? store.broker.ownRepeats() : 0;
    }

    /**
     * Returns the event and its addresses, followed by a blank. Returns "" for the broker's first master, and for a master that
     * only begins a new term.
     */
    private String facts(Evidence evidence) {
        String address = store.broker.address();
        boolean wasMaster = succession.hasAttached;
        MasterClaim previous = succession.previous;
        if (previous == null || previous.token == 0 || (wasMaster && previous.owner.equals(address))) {
            return "";
        }
        boolean isRestart =
                previous.owner.equals(address) || (!wasMaster && evidence.lineage.store == store.record.id());
        return "event=" + (isRestart ? "restart" : "promotion") + " from=" + previous.owner + " to=" + address + " ";
    }

    /** Whether this broker's table or log shows that the previous master outlived its last write. */
    private boolean isStale(Evidence evidence) {
        MasterClaim previous = succession.previous;
        if (previous == null) {
            return false;
        }
        Version own = evidence.own.version;
        // A copy at the takeover lacks no progress, and its master may only have woken from a pause.
        boolean isEarlierTable = !succession.beganWithCopy && evidence.lineage.indexOf(own.branch) == 0;
        return (isEarlierTable && own.mark - evidence.lineage.markOn(own.branch) >= STALE_MILLIS)
                || (standby != null && standby.unsentMillis(previous) >= STALE_MILLIS);
    }

    private static String reason(Notice objection) {
        switch (objection) {
            case SHORT_LOG:
                return "its log lacks messages that they depend on";
            case OTHER_LOG:
                return "they refer to another message log";
            case OLD_FORMAT:
                return "their format has no proof of the log";
            case POP_RECORDS:
                return "they depend on the previous master's POP records";
            case UNCOPIED:
                return "it lacks a topic, group or consume mode that they depend on";
            case REPLACED_FILE:
                return "its own were replaced, or written without the plug-in";
            default:
                return "nothing shows which copy was reset last";
        }
    }
}
