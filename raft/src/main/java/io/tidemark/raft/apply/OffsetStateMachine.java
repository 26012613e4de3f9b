package io.tidemark.raft.apply;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreFault;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.write.ProposalClosure;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommandFormatException;
import io.tidemark.table.command.Decided;
import io.tidemark.table.command.ForgetBroker;
import io.tidemark.table.command.Rejection;
import io.tidemark.table.command.UnknownCommandException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries to the offset table, saves and loads snapshots, and publishes leadership changes. Runs on
 * JRaft's state machine thread. The table starts empty and is rebuilt from the snapshot and the log.
 *
 * <p>{@link #onApply} never throws, because an exception would make JRaft halt this node, and the same entry would then
 * halt every other node. An entry stops this node in only three cases: the entry has a bad checksum (this node's copy
 * is corrupt), the entry has an unknown version (this build is too old), or the entry was only partly applied.
 */
public final class OffsetStateMachine extends StateMachineAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetStateMachine.class);

    /** A snapshot ends the replay of its entries, so it waits for their events, but not for a disk that hangs. */
    private static final long HISTORY_WAIT_SECONDS = 8;

    private final OffsetTable table;
    private final Leadership leadership;
    private final TableSnapshots snapshots;
    private final EntryEffects effects;
    private final Consumer<StoreFault> onFault;

    private final long startedMillis = System.currentTimeMillis();

    /**
     * Whether this node has applied an entry that was created after this process started. Until then, the node is
     * replaying its log or catching up, and does not count the entries in {@link #changedPositions}.
     */
    private boolean isCurrent;

    /** The number of positions changed since the process started. */
    private final LongAdder changedPositions = new LongAdder();

    /** The decoding error that stopped this node, if any. */
    private @Nullable CommandFormatException unreadable;

    public OffsetStateMachine(
            OffsetTable table,
            Leadership leadership,
            TableSnapshots snapshots,
            EntryEffects effects,
            Consumer<StoreFault> onFault) {
        this.table = table;
        this.leadership = leadership;
        this.snapshots = snapshots;
        this.effects = effects;
        this.onFault = onFault;
    }

    /** Returns the number of positions changed since the process started. Thread-safe. */
    public long changedPositions() {
        return changedPositions.sum();
    }

    @Override
    public void onApply(Iterator entries) {
        while (entries.hasNext()) {
            if (!apply(entries)) {
                return;
            }
            entries.next();
        }
    }

    /** Applies one entry. Returns false if this node must stop. */
    private boolean apply(Iterator entries) {
        long index = entries.getIndex();
        ProposalClosure proposal = entries.done() instanceof ProposalClosure own ? own : null;
        int changed;
        Rejection rejection = null;
        try {
            Command command = proposal != null ? proposal.command() : CommandCodec.decode(bytes(entries.getData()));
            if (command instanceof Decided decided) {
                // Only for the response and the history: the command makes the same check when it is applied.
                rejection = table.<@Nullable Rejection>read(decided::rejection);
            }
            changed = effects.apply(index, entries.getTerm(), command, rejection != null);
            isCurrent |= proposal != null || command.timeMillis() >= startedMillis;
            if (isCurrent && !(command.unwrapped() instanceof ForgetBroker)) {
                changedPositions.add(changed);
            }
        } catch (CommandFormatException e) {
            LOG.error("cannot decode entry index={}; this node stops", index, e);
            unreadable = e;
            entries.setErrorAndRollback(
                    1, new Status(RaftError.ESTATEMACHINE, "entry index=%d: %s", index, e.getMessage()));
            return false;
        } catch (RuntimeException | StackOverflowError e) {
            if (!isConsistent()) {
                LOG.error("entry index={} was only partly applied; this node stops", index, e);
                entries.setErrorAndRollback(
                        1, new Status(RaftError.ESTATEMACHINE, "entry index=%d was only partly applied: %s", index, e));
                return false;
            }
            // This entry fails in the same way on every node, so skipping it keeps the replicas identical.
            LOG.error("cannot apply entry index={}; every node skips it", index, e);
            if (proposal != null) {
                proposal.failed(new StoreFailure(
                        FailureKind.REFUSED, "internal error: the entry at index=" + index + " was skipped"));
            }
            return true;
        }
        if (proposal != null && rejection != null) {
            proposal.failed(StoreFailure.of(rejection));
        } else if (proposal != null) {
            proposal.applied(index, changed);
        }
        return true;
    }

    /** Whether the table is consistent. The table rejects reads after a change that failed halfway. */
    private boolean isConsistent() {
        try {
            return table.read(view -> true);
        } catch (IllegalStateException e) {
            LOG.error("the table is inconsistent after a partial change", e);
            return false;
        }
    }

    /**
     * Copies an entry's data without moving the buffer's position, because JRaft may still be sending or storing the
     * same buffer.
     */
    private static byte[] bytes(ByteBuffer data) {
        ByteBuffer view = data.duplicate();
        byte[] bytes = new byte[view.remaining()];
        view.get(bytes);
        return bytes;
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        CompletableFuture<?> events = effects.snapshotSaving().orTimeout(HISTORY_WAIT_SECONDS, TimeUnit.SECONDS);
        snapshots.save(table, writer, status -> {
            CompletableFuture<?> unused = events.whenComplete((stored, timeout) -> {
                if (timeout != null) {
                    LOG.warn("the history is not keeping up; a crash now would leave a gap in it. Check the disk");
                }
                done.run(status);
            });
        });
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        boolean loaded = snapshots.load(table, reader);
        effects.snapshotLoaded();
        return loaded;
    }

    @Override
    public void onLeaderStart(long term) {
        LOG.info("this node is the leader in term={}", term);
        leadership.lead(term);
    }

    @Override
    public void onLeaderStop(Status status) {
        leadership.lose(); // do this first: if the disk has stalled, logging can block
        LOG.info("this node stopped leading: {}", status.getErrorMsg());
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        LOG.info("this node follows {} in term={}", context.getLeaderId(), context.getTerm());
        leadership.follow(context.getLeaderId().copy(), context.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        LOG.info(
                "this node stopped following {}: {}",
                context.getLeaderId(),
                context.getStatus().getErrorMsg());
        leadership.lose();
    }

    @Override
    public void onError(RaftException error) {
        LOG.error("replication has failed permanently: {}", error.getStatus(), error);
        String remark = "replication has failed: " + error.getStatus().getErrorMsg() + "; ";
        onFault.accept(
                unreadable == null
                        ? new StoreFault(remark + remedy(error.getType()), true, error)
                        : new StoreFault(remark + remedy(unreadable), false, unreadable));
    }

    private static String remedy(CommandFormatException unreadable) {
        return unreadable instanceof UnknownCommandException
                ? "this build is older than the entry: install the version that the other nodes run"
                : "this node's copy of the log is corrupt: move its data directory away, start the node,"
                        + " and run tidemark member replace for it";
    }

    /** Returns advice for the operator. JRaft's own message for a full disk is only "EIO". */
    private static String remedy(ErrorType type) {
        return switch (type) {
            case ERROR_TYPE_SNAPSHOT ->
                "a snapshot could not be saved, or installed from the leader: check that the disk of"
                        + " storePathRootDir works and has free space, and start the node again";
            case ERROR_TYPE_LOG ->
                "the log could not be written or read: check that the disk of logPath works and has free"
                        + " space, and start the node again";
            case ERROR_TYPE_META ->
                "term and vote could not be written: check that the disk of storePathRootDir works and"
                        + " has free space, and start the node again";
            default -> "see the node's log for details, and start the node again";
        };
    }
}
