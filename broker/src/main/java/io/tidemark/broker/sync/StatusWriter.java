package io.tidemark.broker.sync;

import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Term;
import io.tidemark.broker.wire.Forecast;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Describes a {@link Replicator}: in the fields of {@code brokerStatus}, in the broker's log, and as a forecast. Thread-safe. */
public final class StatusWriter {
    private static final long CONTACT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Replicator replicator;
    private final Context context;
    private final InternalErrors errors;

    // Of the last log line. Guarded by the replicator.
    private long reportedNanos;
    private boolean reportedCause;
    private Status.State reported = Status.State.LOADING;

    StatusWriter(Replicator replicator, Context context, InternalErrors errors) {
        this.replicator = replicator;
        this.context = context;
        this.errors = errors;
        this.reportedNanos = context.environment.nanos();
    }

    /** Returns the plug-in's state as names and values. */
    public Map<String, String> fields() {
        Map<String, String> fields = loggedFields();
        fields.put("tidemarkCause", cause().isEmpty() ? "none" : cause());
        return fields;
    }

    private Map<String, String> loggedFields() {
        Map<String, String> fields = replicator.term().status.fields(replicator.state(), context.environment.nanos());
        fields.put("tidemarkMode", replicator.observes() ? "observe" : "full");
        fields.put("tidemarkNotice", context.notices.latest());
        return fields;
    }

    private String cause() {
        return replicator.hasFailed()
                ? "internal error"
                : replicator.term().status.cause.isEmpty()
                        ? replicator.term().status.standbyFailure
                        : replicator.term().status.cause;
    }

    /** Predicts this broker's next promotion or restart. Compares the whole table, so it is not for the broker's threads. */
    public Forecast forecast() {
        Term current;
        Role itsRole;
        synchronized (replicator) {
            current = replicator.term();
            itsRole = replicator.role();
        }
        Rehearsal rehearsal = new Rehearsal(context.store.broker, replicator.term().status.skippedGroups);
        String failedHooks = errors.failedHooks();
        if (replicator.hasFailed() || errors.linkFailed || !failedHooks.isEmpty()) {
            rehearsal.add(Risk.FAILED, failedHooks);
        } else if (context.store.record.isFailing()) {
            rehearsal.add(Risk.UNRECORDED_SAVES);
        }
        if (replicator.isStopped()) {
            rehearsal.add(Risk.STARTING);
        } else {
            current.rehearse(rehearsal);
        }
        if (replicator.observes()) {
            // Last, so that it is the cause only if the full mode would protect.
            rehearsal.add(Risk.OBSERVING);
        }
        return rehearsal.forecast(itsRole, replicator.token());
    }

    /** Logs the status if it has changed, and otherwise once a minute. The caller must hold the replicator's lock. */
    void logIfDue(Status.State state, long nanos) {
        // A slave has the same state with and without Tidemark.
        boolean contactChanged = state == Status.State.SLAVE
                && cause().isEmpty() == reportedCause
                && nanos - reportedNanos >= CONTACT_NANOS;
        if (state != reported || contactChanged || nanos - reportedNanos >= REPORT_NANOS) {
            reported = state;
            reportedNanos = nanos;
            report();
        }
    }

    private void report() {
        StringBuilder line = new StringBuilder();
        loggedFields()
                .forEach((name, value) ->
                        line.append(name).append('=').append(value).append(' '));
        String cause = cause();
        reportedCause = !cause.isEmpty();
        if (cause.isEmpty()) {
            context.logger.info(line.toString().trim());
        } else {
            context.logger.warn(line + "cause: " + cause);
        }
    }
}
