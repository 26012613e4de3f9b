package io.tidemark.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One server, with its connection and its backoff. Accessed only by the network thread. */
final class ServerLink {

    private static final Duration PAUSE_FIRST = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

    private final ServerAddress address;
    private final Connector connector;
    private final Backoff backoff;

    /** The cluster of the node that last advertised this address, or "" for a configured address, which is trusted. */
    private String clusterId;

    private @Nullable CompletableFuture<RemotingChannel> opening;
    private @Nullable RemotingChannel channel;

    /** Whether {@link #opening} has its TCP connection. */
    private boolean reached;

    /** Whether a {@link LeaderSearch} awaits this server's status. Later searches skip the server meanwhile. */
    private boolean inSearch;

    /** Why the last status request failed; null if it succeeded, or if none has ended yet. */
    private @Nullable Throwable failure;

    /** End of the backoff, as a {@link System#nanoTime} value. Until then, the leader search skips this server. */
    private long backoffUntilNanos = System.nanoTime();

    /**
     * Creates a link that is not connected yet.
     *
     * @param clusterId the cluster of the node that advertised this address, or "" for a configured address
     */
    ServerLink(ServerAddress address, String clusterId, Connector connector, RandomGenerator random) {
        this.address = address;
        this.clusterId = clusterId;
        this.connector = connector;
        this.backoff = new Backoff(PAUSE_FIRST, PAUSE_MAX, random);
    }

    ServerAddress address() {
        return address;
    }

    /** Returns whether the application configured this address, as opposed to a node advertising it. */
    boolean isGiven() {
        return clusterId.isEmpty();
    }

    /** Records which cluster advertised this address. The id changes if a new cluster has replaced the old one. */
    void namedBy(String idOfCluster) {
        if (!isGiven()) {
            clusterId = idOfCluster;
        }
    }

    /**
     * Returns whether the node at this address is in the expected cluster. Another cluster may have reused the address.
     */
    boolean isMeant(String idOfNode) {
        return isGiven() || clusterId.equals(idOfNode);
    }

    /** Returns the open connection or the pending attempt, or else starts a new attempt. */
    CompletableFuture<RemotingChannel> open() {
        RemotingChannel present = channel;
        if (present != null && present.isOpen()) {
            return CompletableFuture.completedFuture(present);
        }
        CompletableFuture<RemotingChannel> running = opening;
        if (running == null) {
            reached = false;
            running = connector.connect(address, () -> reached = true);
            opening = running;
            CompletableFuture<RemotingChannel> unused = running.whenComplete(this::opened);
        }
        return running;
    }

    private void opened(@Nullable RemotingChannel connection, @Nullable Throwable unused) {
        opening = null;
        channel = connection;
    }

    /** Returns whether an attempt is still waiting for its name lookup or its TCP connection. */
    boolean isUnreached() {
        return opening != null && !reached;
    }

    /** Returns the message for a caller that stops waiting: {@code otherwise}, unless the server was not even reached. */
    String whyLate(String otherwise) {
        return isUnreached()
                ? String.valueOf(connector.notReached(address, "timed out").getMessage())
                : otherwise;
    }

    /** Classifies the failure of a request that has just ended. */
    ClusterSurvey.Failure classify(Throwable cause) {
        boolean timedOut = ConnectionFailure.isTimeout(cause);
        boolean isLookupLate =
                (timedOut && !reached && connector.isLookingUp(address)) || ConnectionFailure.lacksNameServer(cause);
        return new ClusterSurvey.Failure(timedOut || isLookupLate, isLookupLate, !reached);
    }

    void inSearch(boolean awaited) {
        inSearch = awaited;
    }

    /** Returns whether a new leader search should ask this server. */
    boolean isCandidate() {
        return !inSearch && backoffNanos() <= 0;
    }

    /** Returns whether the connection has closed, or the last status request has failed. The server may be gone. */
    boolean isSuspect() {
        return failure != null || (channel != null && !channel.isOpen());
    }

    /** Records the outcome of a status request; null for a success. */
    void statusRequestEnded(@Nullable Throwable outcome) {
        failure = outcome instanceof CompletionException ? outcome.getCause() : outcome;
    }

    @Nullable
    Throwable failure() {
        return failure;
    }

    long statusWaitNanos() {
        return connector.statusWaitNanos();
    }

    /** Backs off after the server was unreachable, silent or unavailable, so that other servers are tried first. */
    void backOff() {
        backoffUntilNanos = System.nanoTime() + backoff.nextNanos();
    }

    /** Clears the backoff after a good response. */
    void clearBackoff() {
        backoff.reset();
        backoffUntilNanos = System.nanoTime();
    }

    /** Returns the remaining backoff; zero or negative if there is none. */
    long backoffNanos() {
        return backoffUntilNanos - System.nanoTime();
    }
}
