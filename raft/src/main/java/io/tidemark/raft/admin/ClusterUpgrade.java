package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Raises the cluster's {@link FormatLevel} to the highest that this build supports. Runs on the leader's administration
 * thread, so no member is added between the check of the members and the log entry.
 */
final class ClusterUpgrade {

    private final Members members;
    private final Function<PeerId, Optional<PeerStateReply>> askPeer;
    private final IntSupplier formatLevel;
    private final BiConsumer<TableChange, ChangeListener> propose;

    /**
     * @param askPeer requests a node's state, blocking for a bounded time; empty if the node does not respond
     * @param formatLevel the cluster's current level
     * @param propose submits a change; its listener is called within a bounded time
     */
    ClusterUpgrade(
            Members members,
            Function<PeerId, Optional<PeerStateReply>> askPeer,
            IntSupplier formatLevel,
            BiConsumer<TableChange, ChangeListener> propose) {
        this.members = members;
        this.askPeer = askPeer;
        this.formatLevel = formatLevel;
        this.propose = propose;
    }

    /** Raises the level if every voter and learner supports it. No membership change may be in progress. */
    AdminResult upgrade() throws InterruptedException {
        if (formatLevel.getAsInt() == FormatLevel.NEWEST) {
            return AdminResult.done("the cluster is already at format level " + FormatLevel.NEWEST);
        }
        List<String> obstacles = members.peers().stream()
                .filter(peer -> !peer.equals(members.self()))
                .flatMap(peer -> obstacle(peer).stream())
                .toList();
        if (!obstacles.isEmpty()) {
            return AdminResult.rejected("every member must support format level " + FormatLevel.NEWEST + ", but "
                    + String.join(" and ", obstacles) + "; start each on the new release, or remove it");
        }
        BlockingQueue<AdminResult> result = new ArrayBlockingQueue<>(1);
        propose.accept(TableChange.raiseFormatLevel(FormatLevel.NEWEST), new ChangeListener() {
            @Override
            public void changed(long revision, int positions) {
                result.add(AdminResult.done(
                        "the cluster is at format level " + FormatLevel.NEWEST + " since revision " + revision));
            }

            @Override
            public void failed(StoreFailure failure) {
                result.add(
                        switch (failure.kind()) {
                            case OUTCOME_UNKNOWN ->
                                new AdminResult(
                                        AdminResult.Ending.UNKNOWN,
                                        "the format level may or may not have been raised; repeat the request");
                            case BUSY, UNAVAILABLE -> AdminResult.askAgain(failure.remark());
                            default -> AdminResult.rejected(failure.remark());
                        });
            }
        });
        return result.take();
    }

    private Optional<String> obstacle(PeerId peer) {
        Optional<PeerStateReply> state = askPeer.apply(peer);
        if (state.isEmpty()) {
            return Optional.of("node=" + members.name(peer) + " does not respond");
        }
        return state.filter(reply -> reply.formatLevelMax() < FormatLevel.NEWEST)
                .map(reply -> "node=" + members.name(peer) + " supports only level " + reply.formatLevelMax());
    }
}
