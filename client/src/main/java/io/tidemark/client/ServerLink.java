package io.tidemark.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One server, and the connection to it while there is one. Belongs to the network thread. */
final class ServerLink {

    private static final Duration PAUSE_FIRST = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

    private final ServerAddress address;
    private final Connector connector;
    private final Backoff backoff;

    /** Of the node that named this address last; "" when the user did, whose word counts. */
    private String clusterId;

    private @Nullable CompletableFuture<RemotingChannel> opening;
    private @Nullable RemotingChannel channel;

    /** Why the last status request failed; null if it succeeded, or if none has ended yet. */
    private @Nullable Throwable failure;

    /** Before it, by {@link System#nanoTime}, others are asked who leads. */
    private long restsUntilNanos = System.nanoTime();

    /**
     * A server that is not connected yet.
     *
     * @param clusterId the cluster of the node that named this address; "" when the user did, whose word counts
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

    /** Whether the user named this address, and not a node. */
    boolean isGiven() {
        return clusterId.isEmpty();
    }

    /** A node of this cluster names the address; of another one than before, when a new cluster took its place. */
    void namedBy(String idOfCluster) {
        if (!isGiven()) {
            clusterId = idOfCluster;
        }
    }

    /** Whether a node of this cluster is the one that was meant: an address may have gone to another one's. */
    boolean isMeant(String idOfNode) {
        return isGiven() || clusterId.equals(idOfNode);
    }

    /** The open connection, or the one that is being opened, or a new one. */
    CompletableFuture<RemotingChannel> open() {
        RemotingChannel present = channel;
        if (present != null && present.isOpen()) {
            return CompletableFuture.completedFuture(present);
        }
        CompletableFuture<RemotingChannel> running = opening;
        if (running == null) {
            running = connector.connect(address);
            opening = running;
            CompletableFuture<RemotingChannel> unused = running.whenComplete(this::opened);
        }
        return running;
    }

    private void opened(@Nullable RemotingChannel connection, @Nullable Throwable unused) {
        opening = null;
        channel = connection;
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

    /** It could not be reached, was silent, or could do nothing: others go first for a while. */
    void rest() {
        restsUntilNanos = System.nanoTime() + backoff.nextNanos();
    }

    /** It answered as it should. */
    void praise() {
        backoff.reset();
        restsUntilNanos = System.nanoTime();
    }

    /** How long others go first, or not at all when it is not positive. */
    long restNanos() {
        return restsUntilNanos - System.nanoTime();
    }
}
