package io.tidemark.broker.sync.forecast;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.Forecast;

/** Why a member may not protect its consumers in the next failure. */
public enum Risk {
    STARTING(
            Forecast.Outcome.UNKNOWN,
            "The broker has no role yet, or is still loading from Tidemark",
            "If this lasts, check that it reaches Tidemark and its controller."),
    NO_LINEAGE(
            Forecast.Outcome.UNKNOWN,
            "No master has written all of its offsets to Tidemark",
            "Check that the master has the plug-in. If this lasts, see its broker.log."),
    EMPTY_LOG(
            Forecast.Outcome.UNKNOWN,
            "The broker has messages, but Tidemark's offsets refer to an empty commit log",
            "This ends a second after the master's first message. If it lasts, check that the master has the right store."),
    OLD_FORMAT(
            "Tidemark's offsets were stored in an old format, so the broker would use its own",
            "This ends when a master has written all of its offsets to nodes of this release."),
    FAILED(
            "The plug-in has an internal error",
            "Its broker.log has the stack trace. Restart the broker if the error persists."),
    UNREACHABLE("The plug-in's requests to Tidemark fail", Diagnosis.OTHER.remedy),
    OBSERVING(
            "The plug-in only observes, so the broker would use its own offsets. The full mode would protect it",
            "Set tidemarkMode=full, and restart the broker."),
    FENCED(
            "The broker acts as master, but Tidemark does not accept its offsets",
            "Make sure that only one master has this brokerName."),
    NOT_PUBLISHING(
            "The master's offsets have not reached Tidemark for several seconds",
            "Check the broker's disk, and the load on Tidemark."),
    UNRECORDED_SAVES(
            "The plug-in cannot write tidemark.started, so after a restart it would assume that an operator has replaced the offset file",
            "Check the permissions and the free space of the broker's store."),
    LAGGING(
            "The broker's commit log lacks messages that Tidemark's offsets depend on",
            "Let a slave catch up. If this lasts, check its replication, and that the broker has the right store."),
    OTHER_LOG(
            "Tidemark's offsets refer to another commit log than the broker's",
            "Check that the broker has the right store, and that a slave replicates from its master."),
    POP_RECORDS(
            "Tidemark's offsets depend on POP records that only the master has",
            "Set popConsumerKVServiceEnable=false, and restart the master."),
    UNCOPIED(
            "The slave has not copied a topic, group or consume mode that Tidemark's offsets depend on",
            "This ends within a minute. If it lasts, check in the slave's broker.log whether the master's ACL rejects it. If the group was deleted, delete its offsets."),
    REPLACED_FILE(
            "The broker's own offsets were edited, or were written or copied without the plug-in",
            "Check that the master runs the plug-in, and reaches Tidemark. A slave then recovers within a minute."),
    DIVERGED(
            "Nothing shows whether the broker's or Tidemark's offsets of some groups were reset last",
            "This ends when the groups move on, or with the next copy from the master. To end it now, stop the slave, delete its"
                    + " consumerOffset.json and consumerOffset.json.bak, and start it.");

    final Forecast.Outcome outcome;
    public final String cause;
    public final String remedy;

    Risk(String cause, String remedy) {
        this(Forecast.Outcome.UNPROTECTED, cause, remedy);
    }

    Risk(Forecast.Outcome outcome, String cause, String remedy) {
        this.outcome = outcome;
        this.cause = cause;
        this.remedy = remedy;
    }

    /** Returns the risk that a promotion would report with {@link Evidence#objection}. */
    public static Risk of(Evidence evidence) {
        switch (evidence.objection()) {
            case SHORT_LOG:
                return LAGGING;
            case OTHER_LOG:
                return evidence.claim.logPosition == 0 ? EMPTY_LOG : OTHER_LOG;
            case POP_RECORDS:
                return POP_RECORDS;
            case REPLACED_FILE:
                return REPLACED_FILE;
            default:
                return DIVERGED;
        }
    }
}
