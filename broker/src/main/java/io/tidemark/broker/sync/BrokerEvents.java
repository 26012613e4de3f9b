package io.tidemark.broker.sync;

import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.DurabilityListener;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.WaitingCommit;
import io.tidemark.broker.sync.term.Context;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the requests that the broker's hooks see, and passes them to the {@link Replicator}'s current term. Never waits for Tidemark. Thread-safe. */
public final class BrokerEvents {
    /** The cause of a synchronous commit's failure. */
    public static final String INTERNAL_ERROR =
            "the broker's Tidemark plug-in has an internal error; see the broker's log, and commit again later";

    private final Replicator replicator;
    private final Context context;
    private final Gate gate;

    BrokerEvents(Replicator replicator, Context context, Gate gate) {
        this.replicator = replicator;
        this.context = context;
        this.gate = gate;
    }

    /**
     * Delays a request that depends on the broker's offsets, if they are still being loaded.
     *
     * @return false if the caller must serve the request now
     */
    public boolean delay(DelayedRequest request) {
        return gate.delayUnlessOpen(request, context.environment.nanos());
    }

    /** Begins a client's query of one position. */
    public PendingQuery query(String row, int queueId) {
        return new PendingQuery(
                context,
                gate,
                replicator::term,
                !replicator.observes() && !replicator.hasFailed(),
                replicator::wakeStep,
                row,
                queueId);
    }

    /** Prepares a row for a POP request, which reads its offsets from the broker's table. */
    public void beforePop(String row) {
        context.store.avoided.popped(RowNames.topic(row), RowNames.group(row));
        context.inbox.resets.pop(row);
        if (!replicator.observes()) {
            replicator.term().beforePop(row);
        }
    }

    /** Must be called before a request commits or resets an offset. */
    public void beforeChange(String row) {
        replicator.term().beforeChange(row);
    }

    /** Begins a synchronous commit. Must precede {@link Resets#commit}. */
    public WaitingCommit beginCommit(String row, int queueId, long offset, DurabilityListener listener) {
        return context.inbox.commits.begin(row, queueId, offset, listener, context.environment.nanos());
    }

    /**
     * Reports a commit that the broker has put into its table.
     *
     * @param waiter null if no response waits for Tidemark
     */
    public void committed(String row, int queueId, @Nullable WaitingCommit waiter) {
        replicator.term().committed(row, queueId);
        context.store.avoided.committed(row, queueId);
        context.store.touched.add(row, queueId);
        Status.State state = replicator.state();
        // The consumers of an observing slave have started from its old copy, so their commits could undo a reset.
        boolean unconfirmed = replicator.observes() && state == Status.State.SLAVE;
        if (state != Status.State.DETACHED && state != Status.State.FENCED && !unconfirmed) {
            context.inbox.commits.add(row, queueId, waiter);
            if (waiter != null) {
                replicator.wakeStep();
            }
        } else if (waiter != null) {
            waiter.fail(
                    replicator.hasFailed()
                            ? INTERNAL_ERROR
                            : "the broker's Tidemark plug-in is " + state + "; commit again when it is attached");
        }
    }

    /** Reports that a request other than a commit has reset a row. */
    public void reset(String row) {
        context.inbox.commits.overrule(row);
        resetByCommit(row);
    }

    /** Reports that a commit has moved an offset on purpose. */
    public void resetByCommit(String row) {
        context.store.touched.addRow(row);
        replicator.term().reset(row);
        context.inbox.retained.supersede(row::equals);
        movedBack(row);
    }

    /** Reports that a commit has lowered an offset, as it does when a consumer carries out a reset. */
    public void movedBack(String row) {
        replicator.term().renewStamps(Stamps.bucketsOf(Collections.singleton(row)));
        replicator.wakeStep();
    }

    /** Reports that a request has deleted a topic, and its rows if it had any. Waits for the disk. */
    public void deletedTopic(String topic) {
        replicator.term().deletedTopic(topic);
        context.store.record.recordTopicDeleted(topic, context.store.log.writtenEnd());
        context.inbox.retained.supersede(row -> RowNames.topic(row).equals(topic));
        // Another broker may have rows of the topic that this one lacks, and their offsets would skip a new topic's
        // messages.
        replicator.term().renewStamps(bucket -> true);
    }

    /** Reports that a request has deleted a group's offsets, which were in these rows. */
    public void deletedGroup(String group, Collection<String> rows) {
        List<String> retained =
                context.inbox.retained.supersede(row -> RowNames.group(row).equals(group));
        replicator.term().renewStamps(Stamps.bucketsOf(rows).or(Stamps.bucketsOf(retained)));
    }

    public AdminChanges adminChanges() {
        return context.inbox.adminChanges;
    }

    public Resets resets() {
        return context.inbox.resets;
    }
}
