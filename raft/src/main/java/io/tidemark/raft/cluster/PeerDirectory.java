package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.rpc.PeerStateRequest;
import io.tidemark.raft.rpc.RaftRpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks other nodes who, how and how far they are, and remembers what they said. Any thread. */
public final class PeerDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(PeerDirectory.class);
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** The bound of who waits, see {@link RaftRpc#call}; the other one comes first. */
    private static final Duration WAIT_MAX = TIMEOUT.multipliedBy(2);

    private final String groupId;
    private final RaftRpc rpc;
    private final Members members;
    private final LongSupplier appliedIndex;
    private final Executor executor;
    private final Map<PeerId, String> clientAddresses = new ConcurrentHashMap<>();
    private final Map<PeerId, Heard> heard = new ConcurrentHashMap<>();
    private final AtomicBoolean asking = new AtomicBoolean();

    /**
     * What a peer said of itself.
     *
     * @param behind how many entries more this node had applied at that moment; negative when it was fewer
     */
    private record Heard(PeerStateReply state, long behind, long atNanos) {}

    /**
     * @param appliedIndex how far this node is
     * @param executor where peers are asked that nobody waits for; connecting may block it
     */
    public PeerDirectory(String groupId, RaftRpc rpc, Members members, LongSupplier appliedIndex, Executor executor) {
        this.groupId = groupId;
        this.rpc = rpc;
        this.members = members;
        this.appliedIndex = appliedIndex;
        this.executor = executor;
    }

    /** Asks, and waits for the answer, for a second at most; empty when there is none or it is of another cluster. */
    public Optional<PeerStateReply> ask(PeerId peer) {
        CompletableFuture<PeerStateReply> answer =
                rpc.call(peer.getEndpoint(), new PeerStateRequest(groupId), PeerStateReply.class, TIMEOUT);
        try {
            PeerStateReply state = answer.get(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
            return remember(peer, state) ? Optional.of(state) : Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("{} does not say how far it is", peer, e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Asks a peer to which there is a connection, and does not wait; {@link #others} tells what it said. */
    void refresh(PeerId peer) {
        var unused = rpc.call(peer.getEndpoint(), new PeerStateRequest(groupId), PeerStateReply.class, TIMEOUT)
                .whenComplete((state, failure) -> {
                    if (state == null) {
                        LOG.debug("{} does not say how it is", peer, failure);
                    } else {
                        remember(peer, state);
                    }
                });
    }

    private boolean remember(PeerId peer, PeerStateReply state) {
        if (!state.groupId().equals(groupId)) {
            LOG.warn("{} belongs to group={}, not to group={}", peer, state.groupId(), groupId);
            return false;
        }
        if (state.raftAddress().equals(Members.address(peer))) {
            members.heard(peer, state.nodeId());
        }
        clientAddresses.put(peer, state.clientAddress());
        long behind = appliedIndex.getAsLong() - state.appliedIndex();
        heard.put(peer, new Heard(state, behind, System.nanoTime()));
        return true;
    }

    /** What the other members of the configuration in force said of themselves last. */
    public List<StoreFigures.Peer> others() {
        List<StoreFigures.Peer> others = new ArrayList<>();
        for (PeerId peer : members.peers()) {
            Heard last = heard.get(peer);
            if (last != null && !peer.equals(members.self())) {
                others.add(figures(members.name(peer), last));
            }
        }
        return others;
    }

    private StoreFigures.Peer figures(String name, Heard last) {
        PeerStateReply state = last.state();
        StoreFigures.Peer peer = new StoreFigures.Peer(
                name,
                state.role(),
                state.term(),
                state.appliedIndex(),
                last.behind(),
                Duration.ofNanos(System.nanoTime() - last.atNanos()),
                state.troubles().lines().toList(),
                state.formatLevelMax());
        // Of one that is heard, what both had applied at that moment counts; of a silent one, what it misses since.
        return peer.reachable() ? peer : peer.behind(appliedIndex.getAsLong() - state.appliedIndex());
    }

    /** Sees to it that {@link #clientAddress} knows the leader that is followed. */
    public void learn(Leadership.View view) {
        if (view.isFollower()) {
            learn(view.leaderPeer());
        }
    }

    /** Sees to it that {@link #clientAddress} knows a peer that has told its address, at most one question at a time. */
    public void learn(PeerId peer) {
        if (clientAddresses.containsKey(peer) || !asking.compareAndSet(false, true)) {
            return;
        }
        try {
            executor.execute(() -> {
                try {
                    Optional<PeerStateReply> unused = ask(peer);
                } finally {
                    asking.set(false);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("{} is not asked any more, this node stops", peer, e);
            asking.set(false);
        }
    }

    /** Forgets a peer's address, which may be another one since it was last heard; it is asked anew when somebody wants to know. */
    public void forget(PeerId peer) {
        clientAddresses.remove(peer);
    }

    /** Where clients reach this peer, host:port, or "" when it has not been heard yet. */
    public String clientAddress(PeerId peer) {
        return clientAddresses.getOrDefault(peer, "");
    }
}
