package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.progress.MasterCursors;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.term.HeldDelivery;
import io.tidemark.broker.sync.term.OwnStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The broker's own progress in one {@link MasterTerm}: the delay offsets and {@link MasterCursors} that it takes and publishes.
 */
final class MasterProgress {
    /** How long to wait for the broker to start delivering, which it does at about the time that it becomes master. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A master that is deposed or stopped fails writes too, but its term ends sooner. */
    private static final long FAILURE_NOTICE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final OwnStore store;
    private final HeldDelivery delivery;
    private final Notices notices;
    private final Environment environment;
    private final Role role;
    private final MasterCursors cursors;
    private final long startedNanos;
    private volatile DelayOffsets taken = DelayOffsets.NONE;

    /** The broker's offsets when it last delivered in this term. */
    private DelayOffsets own = DelayOffsets.NONE;

    /** Each waits for the offsets that the broker has loaded, and gets null if the broker does not deliver. */
    private final List<Consumer<@Nullable DelayOffsets>> onLoaded = new ArrayList<>();

    /** The last progress that is known to have passed no failed write, and when it was read. */
    private OwnProgress written = OwnProgress.NONE;

    private long writtenNanos;
    private boolean late;
    private boolean hasDeclined;

    MasterProgress(OwnStore store, HeldDelivery delivery, Notices notices, Environment environment, Role role) {
        this.store = store;
        this.delivery = delivery;
        this.notices = notices;
        this.environment = environment;
        this.role = role;
        this.cursors = new MasterCursors(store.broker, delivery.services, notices, role);
        this.startedNanos = environment.nanos();
        this.writtenNanos = startedNanos;
    }

    /** Takes what the evidence of an earlier state proves. */
    void preload(Evidence evidence) {
        taken = taken.max(evidence.delaysToTake());
        cursors.preload(evidence);
    }

    /** Takes what the evidence proves. Reports later if it proves less than Tidemark has. */
    void take(Evidence evidence) {
        if (evidence.facts.has(Fact.OBSERVER)) {
            return;
        }
        preload(evidence);
        boolean isFirst = delivery.countMerge();
        DelayOffsets begun = delivery.begun();
        if (isFirst && begun != null && taken.leadOver(begun) > 0 && !role.isActing()) {
            late = true;
            notices.raise(
                    Notice.LATE_LOAD,
                    "repeatedDelayedMessages=" + taken.leadOver(begun) + " address=" + store.broker.address());
        }
        hasDeclined |= cursors.take(evidence, isFirst);
        Notice objection = evidence.objection();
        onLoaded.add(loaded -> {
            long declined = loaded == null
                    ? 0
                    : evidence.lineage.delays.leadOver(delaysToPublish().max(loaded));
            if (declined > 0) {
                hasDeclined = true;
                notices.raise(objection, "repeatedDelayedMessages=" + declined + " address=" + store.broker.address());
            }
        });
    }

    /** Passes on the offsets that the broker has loaded once they are known, or null if it does not deliver. */
    void onLoaded(Consumer<@Nullable DelayOffsets> listener) {
        onLoaded.add(listener);
    }

    /** Whether the delivery began before later offsets were found. */
    boolean wasLate() {
        return late || cursors.wasLate();
    }

    /** Whether Tidemark has later progress that the broker could not prove. Known when {@link #countAvoided} reports. */
    boolean hasDeclined() {
        return hasDeclined;
    }

    /** Reports how many deliveries the taken offsets have avoided, once that is known. */
    void countAvoided(LongConsumer listener) {
        onLoaded.add(loaded -> {
            DelayOffsets begun = delivery.begun();
            listener.accept(loaded == null || role.isActing() ? 0 : (begun == null ? taken : begun).leadOver(loaded));
        });
    }

    /** Makes the reports that are due. */
    void report() {
        DelayOffsets loaded = delivery.loaded();
        if (!onLoaded.isEmpty() && (loaded != null || environment.nanos() - startedNanos >= START_NANOS)) {
            onLoaded.forEach(report -> report.accept(loaded));
            onLoaded.clear();
        }
    }

    /** Thread-safe. */
    OwnProgress taken() {
        return new OwnProgress(taken, cursors.taken());
    }

    OwnProgress toPublish() {
        OwnProgress reached = new OwnProgress(delaysToPublish(), cursors.toPublish());
        // A write fails before the progress passes its message, so this check comes second.
        if (role.isActing() || !store.broker.hasFailedWrites()) {
            written = reached;
            writtenNanos = environment.nanos();
        } else if (environment.nanos() - writtenNanos >= FAILURE_NOTICE_NANOS) {
            notices.raise(Notice.FAILED_WRITES, "address=" + store.broker.address());
        }
        return written;
    }

    /** An acting master delivers to other brokers, whose logs no checkpoint covers, so it only passes on what it took. */
    private DelayOffsets delaysToPublish() {
        DelayOffsets current = role.isActing() ? DelayOffsets.NONE : delivery.offsets();
        own = own.max(current);
        return own.max(taken);
    }
}
