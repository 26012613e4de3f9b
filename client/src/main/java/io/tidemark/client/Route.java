package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.tidemark.core.protocol.NodeStatusBody;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the connection for requests: to the leader if it is known, otherwise to any node, which forwards them. While
 * there is traffic, it periodically asks the current node for the leader. It switches to another node if the current
 * one disconnects, stops responding or is unavailable. Accessed only by the network thread.
 */
final class Route {

    /** Interval between leader checks on the current node. */
    private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

    /** Interval between leader checks while the current node knows no leader. */
    private static final long LEADERLESS_CHECK_NANOS = Duration.ofMillis(150).toNanos();

    /** Maximum number of tracked servers: the configured ones plus discovered leaders. */
    private static final int LINKS_MAX = 64;

    private final Connector connector;
    private final EventLoop loop;
    private final RandomGenerator random;
    private final Map<ServerAddress, ServerLink> links = new LinkedHashMap<>();

    /**
     * Nodes that were addressed directly by a request, also at most {@link #LINKS_MAX}. They may belong to another
     * cluster, so no other requests are routed to them.
     */
    private final Map<ServerAddress, ServerLink> directLinks = new HashMap<>();

    /** Members that only a {@link StatusSurvey} queries, also at most {@link #LINKS_MAX}. */
    private final Map<ServerAddress, ServerLink> memberLinks = new HashMap<>();

    private Set<Runnable> waiting = new LinkedHashSet<>();

    private @Nullable RemotingChannel current;

    /** Whether the latest status from {@link #current} named no leader. */
    private boolean leaderless;

    private boolean searching;
    private boolean checking;
    private long checkedNanos;

    Route(Collection<ServerAddress> servers, Connector connector, EventLoop loop, RandomGenerator random) {
        this.connector = connector;
        this.loop = loop;
        this.random = random;
        servers.forEach(server -> link(links, server, ""));
    }

    /** Returns the connection to use, or null if there is none; see {@link #whenFound}. */
    @Nullable
    RemotingChannel current() {
        RemotingChannel present = current;
        if (present == null || !present.isOpen()) {
            return null;
        }
        checkSometimes(present);
        return present;
    }

    /** Runs the action once, as soon as a connection is available. */
    void whenFound(Runnable action) {
        waiting.add(action);
        search();
    }

    /** Cancels an action that was passed to {@link #whenFound}. */
    void forget(Runnable action) {
        waiting.remove(action);
    }

    /** Stops routing requests over this connection. */
    void leave(RemotingChannel channel) {
        if (channel == current) {
            current = null;
            backOff(channel);
        }
    }

    /**
     * Handles a request that failed as unavailable. A node that reported this itself stays in use until another node
     * knows a leader, because it can still serve stale reads.
     */
    void unavailable(RemotingChannel channel, UnavailableException why) {
        boolean responded = why.getCause() == null && channel.isOpen();
        if (!responded) {
            leave(channel);
        } else if (channel == current) {
            backOff(channel);
            search();
        }
    }

    private void backOff(RemotingChannel channel) {
        ServerLink link = links.get(channel.address());
        if (link != null) {
            link.backOff();
        }
    }

    /** Returns all tracked servers, the configured ones first. */
    Collection<ServerLink> links() {
        return List.copyOf(links.values());
    }

    /** Returns why each known server cannot be used; empty unless requests are waiting for a connection. */
    Optional<UnavailableException> whyUnreachable() {
        if (!searching || (current != null && current.isOpen())) {
            return Optional.empty();
        }
        List<String> reasons = new ArrayList<>();
        Throwable first = null;
        for (ServerLink link : links.values()) {
            Throwable failure = link.failure();
            reasons.add(
                    failure == null
                            ? link.whyLate("no response from " + link.address())
                            : String.valueOf(failure.getMessage()));
            first = first == null ? failure : first;
        }
        return Optional.of(
                new UnavailableException("no server could be reached: " + String.join("; ", reasons), first));
    }

    /** Returns the link for a request to this specific node, or null if too many servers are tracked. */
    @Nullable
    ServerLink linkTo(ServerAddress node) {
        ServerLink known = links.get(node);
        return known == null ? link(directLinks, node, "") : known;
    }

    /** Returns the link to a member that a node of this cluster has named, or null if too many servers are tracked. */
    @Nullable
    ServerLink linkToMember(ServerAddress member, String clusterId) {
        ServerLink link = link(links.containsKey(member) ? links : memberLinks, member, clusterId);
        if (link != null) {
            link.namedBy(clusterId);
        }
        return link;
    }

    private @Nullable ServerLink link(Map<ServerAddress, ServerLink> among, ServerAddress address, String clusterId) {
        ServerLink known = among.get(address);
        if (known == null && among.size() < LINKS_MAX) {
            known = new ServerLink(address, clusterId, connector, random);
            among.put(address, known);
        }
        return known;
    }

    private void search() {
        if (searching) {
            return;
        }
        searching = true;
        List<ServerLink> candidates =
                links.values().stream().filter(ServerLink::isCandidate).toList();
        new LeaderSearch(candidates, loop, this::searched).next();
    }

    private void searched(LeaderSearch.@Nullable Found found) {
        if (found != null && (found.knowsLeader() || current() == null)) {
            searching = false;
            use(found.channel(), found.status());
        } else if (waiting.isEmpty()) {
            searching = false;
        } else {
            // Pause, so that the search does not spin.
            ScheduledFuture<?> unused = loop.schedule(
                    () -> {
                        searching = false;
                        search();
                    },
                    searchPauseNanos(),
                    TimeUnit.NANOSECONDS);
        }
    }

    /** Returns the shortest backoff, but no more than a head start: other servers may become candidates sooner. */
    private long searchPauseNanos() {
        return links.values().stream()
                .filter(link -> link.isCandidate() || link.backoffNanos() > 0)
                .mapToLong(link -> Math.max(0, link.backoffNanos()))
                .reduce(LeaderSearch.HEAD_START.toNanos(), Math::min);
    }

    private void use(RemotingChannel channel, NodeStatusBody status) {
        current = channel;
        Set<Runnable> found = waiting;
        waiting = new LinkedHashSet<>();
        onStatus(status);
        found.forEach(Runnable::run);
    }

    private void checkSometimes(RemotingChannel channel) {
        long elapsed = System.nanoTime() - checkedNanos;
        if (checking || elapsed < (leaderless ? LEADERLESS_CHECK_NANOS : CHECK_NANOS)) {
            return;
        }
        checking = true;
        CompletableFuture<NodeStatusBody> unused = LeaderSearch.askForRoute(channel, connector.statusWaitNanos())
                .thenApply(NodeResponse.VersionedStatus::status)
                .whenComplete(FaultLog.logging((status, failure) -> {
                    checking = false;
                    if (failure != null) {
                        leave(channel);
                    } else if (channel == current) {
                        onStatus(status);
                    }
                }));
    }

    /** Handles a status from the current node: searches if it knows no leader, or switches if it is not the leader. */
    private void onStatus(NodeStatusBody status) {
        checkedNanos = System.nanoTime();
        leaderless = status.leaderClient().isEmpty();
        if (leaderless) {
            // This node may be partitioned from a leader that the others know.
            search();
        } else if (!status.role().equals("LEADER")) {
            moveTo(status);
        }
    }

    /** Switches to the leader that a follower names, once that node confirms that it is the leader. */
    private void moveTo(NodeStatusBody follower) {
        ServerLink link = linkToLeader(follower);
        if (link == null || link.backoffNanos() > 0) {
            return;
        }
        CompletableFuture<LeaderSearch.Found> unused = LeaderSearch.ask(link, link.statusWaitNanos())
                .whenComplete(FaultLog.logging((found, failure) -> {
                    if (failure != null) {
                        link.backOff();
                    } else if (found.status().role().equals("LEADER")) {
                        link.clearBackoff();
                        use(found.channel(), found.status());
                    }
                }));
    }

    /**
     * Returns the link to the leader in a status, or null if its address is invalid or too many servers are tracked.
     */
    @Nullable
    ServerLink linkToLeader(NodeStatusBody status) {
        try {
            ServerLink leader = link(links, ServerAddress.parse(status.leaderClient()), status.clusterId());
            if (leader != null) {
                leader.namedBy(status.clusterId());
            }
            return leader;
        } catch (IllegalArgumentException e) {
            // The leader advertises an invalid address. Stay with the current node, which forwards requests.
            return null;
        }
    }
}
