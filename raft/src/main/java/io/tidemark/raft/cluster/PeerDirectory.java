package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.rpc.PeerStateRequest;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.start.OldPeerException;
import io.tidemark.raft.start.Trouble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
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

/** Requests the state of other nodes (name, role, applied index) and caches the responses. Thread-safe. */
public final class PeerDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(PeerDirectory.class);
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** The caller's own timeout, which {@link RaftRpc#call} requires. The RPC timeout normally expires first. */
    private static final Duration WAIT_MAX = TIMEOUT.multipliedBy(4);

    private final String groupId;
    private final RaftRpc rpc;
    private final Members members;
    private final LongSupplier appliedIndex;
    private final Executor executor;
    private final Map<PeerId, String> clientAddresses = new ConcurrentHashMap<>();
    private final Map<PeerId, Heard> heard = new ConcurrentHashMap<>();
    private final Map<PeerId, Duration> roundTrips = new ConcurrentHashMap<>();
    private final ClusterClock clock = new ClusterClock(System::currentTimeMillis, PeerDirectory::monotonicMillis);
    private final AtomicBoolean asking = new AtomicBoolean();

    /**
     * A peer's last reported state.
     *
     * @param behind the peer's lag behind this node at that time, in applied entries; negative if it was ahead
     */
    private record Heard(PeerStateReply state, long behind, long atNanos) {}

    /**
     * Creates the directory.
     *
     * @param appliedIndex this node's applied index
     * @param executor runs background requests; may block
     */
    public PeerDirectory(String groupId, RaftRpc rpc, Members members, LongSupplier appliedIndex, Executor executor) {
        this.groupId = groupId;
        this.rpc = rpc;
        this.members = members;
        this.appliedIndex = appliedIndex;
        this.executor = executor;
    }

    /**
     * Requests a peer's state and waits up to two seconds. Returns empty on failure, or if the peer is in another cluster.
     */
    public Optional<PeerStateReply> ask(PeerId peer) {
        CompletableFuture<PeerStateReply> response =
                rpc.call(peer.getEndpoint(), new PeerStateRequest(groupId), PeerStateReply.class, TIMEOUT);
        try {
            PeerStateReply state = response.get(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
            return remember(peer, state) ? Optional.of(state) : Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("no response from {} to a state request", peer, e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Requests a connected peer's state without waiting. The response appears in {@link #others}. */
    void refresh(PeerId peer) {
        long askedMillis = monotonicMillis();
        var unused = send(peer).whenComplete((state, failure) -> {
            if (state == null) {
                LOG.debug("no response from {} to a background state request", peer, failure);
            } else if (remember(peer, state)) {
                roundTrips.put(peer, Duration.ofMillis(monotonicMillis() - askedMillis));
                clock.heard(peer, state.clockMillis(), askedMillis, members.peers());
            }
        });
    }

    /** Requests a peer's state, as {@link RaftRpc#send} does. Also fails if the peer is in another cluster. */
    public CompletableFuture<PeerStateReply> askIfConnected(PeerId peer) {
        return send(peer).thenApply(state -> {
            if (!state.groupId().equals(groupId)) {
                throw new IllegalStateException(peer + " belongs to group=" + state.groupId());
            }
            return state;
        });
    }

    /** As {@link RaftRpc#connect}. */
    public CompletableFuture<?> connect(PeerId peer) {
        return rpc.connect(peer.getEndpoint());
    }

    /** Returns the time that the last answered background request to a peer took; zero if there was none. */
    public Duration roundTrip(PeerId peer) {
        return roundTrips.getOrDefault(peer, Duration.ZERO);
    }

    private CompletableFuture<PeerStateReply> send(PeerId peer) {
        return rpc.send(peer.getEndpoint(), new PeerStateRequest(groupId), PeerStateReply.class, TIMEOUT);
    }

    private static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    public ClusterClock clock() {
        return clock;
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

    /**
     * Fails if one of these nodes is connected, and runs a release beside which this build cannot run. A node that is down
     * or silent now causes a {@link #releaseWarning} later.
     */
    public void requireSupported(Collection<Endpoint> nodes) throws OldPeerException {
        for (Endpoint node : nodes) {
            Optional<PeerStateReply> state = rpc.connected(node) ? ask(new PeerId(node, 0)) : Optional.empty();
            if (state.isPresent() && !state.get().isSupported()) {
                throw new OldPeerException(state.get().nodeId());
            }
        }
    }

    /** Returns the warning about a member that has last reported a release beside which this build cannot run. */
    public Optional<Trouble> releaseWarning() {
        return members.peers().stream()
                .map(heard::get)
                .filter(last -> last != null && !last.state().isSupported())
                .<Trouble>map(last -> new Trouble.OldPeer(last.state().nodeId()))
                .findFirst();
    }

    /** Returns whether a member has last reported that its log is full or stalled, or that it cannot connect to this node. */
    public boolean isSick(PeerId member) {
        Heard last = heard.get(member);
        return last != null
                && (last.state().cannotReach(members.self()) || last.state().isLogUnwritable());
    }

    /** Returns whether a majority of the voters has last reported that it cannot connect to this node. */
    public boolean majorityCannotConnect() {
        List<PeerId> voters = members.inForce().listPeers();
        return voters.stream()
                        .map(heard::get)
                        .filter(last -> last != null && last.state().cannotReach(members.self()))
                        .count()
                > voters.size() / 2;
    }

    /** Returns the last reported state of the other current members. */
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

    /** Returns the other members that last reported a lower applied index than this node has now. */
    public List<StalledFollowers.Lagging> lagging() {
        long own = appliedIndex.getAsLong();
        List<StalledFollowers.Lagging> lagging = new ArrayList<>();
        for (PeerId peer : members.peers()) {
            Heard last = heard.get(peer);
            long applied = last == null ? 0 : last.state().appliedIndex();
            if (applied < own && !peer.equals(members.self())) {
                lagging.add(new StalledFollowers.Lagging(members.name(peer), applied));
            }
        }
        return lagging;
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
        // For a reachable peer, report the lag at its last response. For an unreachable peer, include entries applied
        // since.
        return peer.reachable() ? peer : peer.behind(appliedIndex.getAsLong() - state.appliedIndex());
    }

    /**
     * Fetches the leader's {@link #clientAddress} in the background if this node is a follower and does not know it.
     */
    public void learn(Leadership.View view) {
        if (view.isFollower()) {
            learn(view.leaderPeer());
        }
    }

    /**
     * Fetches a peer's {@link #clientAddress} in the background if it is unknown. At most one request runs at a time.
     */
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
            LOG.debug("not requesting the state of {}: this node is stopping", peer, e);
            asking.set(false);
        }
    }

    /** Discards a peer's cached client address, which may have changed. It is fetched again when it is next needed. */
    public void forget(PeerId peer) {
        clientAddresses.remove(peer);
    }

    /** Returns the peer's client address, host:port, or "" if it is unknown. */
    public String clientAddress(PeerId peer) {
        return clientAddresses.getOrDefault(peer, "");
    }
}
