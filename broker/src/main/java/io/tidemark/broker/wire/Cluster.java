package io.tidemark.broker.wire;

import io.tidemark.broker.settings.PluginSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configured nodes. Sends each request to the current node, and moves to the next node after a failure. Connecting and
 * small reads are a {@link Race} between the nodes; any other request is sent once. Writes also move to the leader.
 * Only one thread may make calls; {@link #close} is thread-safe.
 */
final class Cluster {
    /** The longest that a node may be silent before the next one is tried too. A consumer's query waits for 2 s. */
    private static final long STAGGER_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** How long after the end of its wait the response to a {@link #poll} must begin. */
    private static final int POLL_SILENCE_MILLIS = 1_000;

    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    /**
     * How long a write waits for a leader to which it was moved. A follower would report a silent leader after an election
     * timeout, so the move must not make the broker wait for the whole request timeout.
     */
    private static final int LEADER_TIMEOUT_MILLIS = 1_000;

    /** A leader whose last response took longer is probably busy, not silent. Sending a write again would add to its load. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Converts a successful response to a call's result. */
    interface Decoder<T> {
        T decode(Response response) throws ProtocolException;
    }

    private final PluginSettings settings;
    final @Nullable ClusterGuard guard;
    private final int firstServer;

    /** The number of nodes that a race tries. */
    private final int contenders;

    /** Three times the duration of the last small read, within the bounds, so that a slow cluster gets no extra load. */
    private long staggerNanos = Race.STAGGER_NANOS_MIN;

    /** Whether the last write succeeded quickly, at a node that did not slow its brokers down. */
    private boolean wasQuick;

    private long pauseMillis;

    // Guarded by this.
    private final LeaderLookup search;
    private int connectionsOpened;
    private @Nullable NodeSocket node;
    private boolean movedToLeader;
    private @Nullable Race<?> inFlight;
    private boolean closed;

    /** {@link LeaderLookup} describes {@code question}. */
    Cluster(PluginSettings settings, @Nullable ClusterGuard guard, Supplier<RequestFrame> question) {
        this.settings = settings;
        this.guard = guard;
        firstServer = ThreadLocalRandom.current().nextInt(settings.servers.size());
        // A single name can stand for several nodes.
        boolean isAddress =
                IP_ADDRESS.matcher(settings.servers.get(0).getHostString()).matches();
        contenders = Math.max(isAddress ? 1 : 2, settings.servers.size());
        search = new LeaderLookup(this::connection, question, System::nanoTime);
    }

    /** @param waitMillis how long the node may delay its response on purpose */
    <T> T call(RequestFrame request, int waitMillis, Decoder<T> decoder) throws IOException {
        long timeoutMillis = (long) settings.requestTimeoutMillis + waitMillis;
        return exchange(request, timeoutMillis, timeoutMillis, decoder);
    }

    /** Like {@link #call}, but gives a silent node up sooner. A response that has begun to arrive gets the whole timeout. */
    <T> T poll(RequestFrame request, int waitMillis, Decoder<T> decoder) throws IOException {
        // At a large site, the slaves that left a slow node would overload the next one, where each must list its rows
        // again.
        int silenceMillis = pauseMillis > 0 ? settings.requestTimeoutMillis : POLL_SILENCE_MILLIS;
        return exchange(
                request,
                (long) settings.requestTimeoutMillis + waitMillis,
                (long) silenceMillis + waitMillis,
                response -> {
                    pauseMillis = response.pauseMillis();
                    return decoder.decode(response);
                });
    }

    /** See {@link Tidemark#pauseMillis}. */
    long pauseMillis() {
        return pauseMillis;
    }

    /** Makes a small read, which further nodes get too while the current node is silent. */
    <T> T read(Supplier<RequestFrame> request, Decoder<T> decoder) throws IOException {
        int timeoutMillis = settings.requestTimeoutMillis;
        Race.Attempt<Response> winner =
                race(contenders, each -> each.send(request.get()), System.nanoTime(), timeoutMillis, timeoutMillis);
        T result = decode(winner, decoder);
        long tookNanos = System.nanoTime() - winner.startNanos;
        staggerNanos = Math.max(Race.STAGGER_NANOS_MIN, Math.min(3 * tookNanos, STAGGER_NANOS_MAX));
        return result;
    }

    /** Like {@link #call}, but looks for the leader if a follower responds. */
    <T> T write(RequestFrame request, Decoder<T> decoder) throws IOException {
        boolean atLeader = moveToLeader() && wasQuick;
        long startNanos = System.nanoTime();
        wasQuick = false;
        int timeoutMillis =
                Math.min(settings.requestTimeoutMillis, atLeader ? LEADER_TIMEOUT_MILLIS : Integer.MAX_VALUE);
        try {
            return exchange(request, timeoutMillis, timeoutMillis, response -> {
                pauseMillis = response.pauseMillis();
                wasQuick = Math.max(System.nanoTime() - startNanos, TimeUnit.MILLISECONDS.toNanos(pauseMillis))
                        <= QUICK_NANOS;
                if (response.isFromFollower()) {
                    startSearch();
                }
                return decoder.decode(response);
            });
        } catch (SocketTimeoutException e) {
            pauseSearch();
            throw e;
        }
    }

    /** Changes to the leader if the search has found it. Returns whether the current connection was found that way. */
    private synchronized boolean moveToLeader() {
        LeaderLookup.Probe found = search.poll();
        if (found != null) {
            disconnect();
            node = found.node;
            connectionsOpened = (found.number + 1) & Integer.MAX_VALUE;
            movedToLeader = true;
        }
        return movedToLeader;
    }

    private synchronized void startSearch() {
        movedToLeader = false;
        if (!closed) {
            // A single name can stand for several nodes.
            search.start(connectionsOpened, Math.max(2, settings.servers.size() - 1));
        }
    }

    private synchronized void pauseSearch() {
        search.pause();
    }

    private <T> T exchange(RequestFrame request, long timeoutMillis, long silenceMillis, Decoder<T> decoder)
            throws IOException {
        long startNanos = System.nanoTime();
        if (!isConnected()) {
            race(contenders, NodeSocket::open, startNanos, timeoutMillis, timeoutMillis);
        }
        return decode(race(1, current -> current.send(request), startNanos, timeoutMillis, silenceMillis), decoder);
    }

    /** Returns the cluster of the current node, or "" if it is not known. */
    synchronized String clusterId() {
        return node == null ? "" : node.clusterId();
    }

    private synchronized boolean isConnected() {
        return node != null;
    }

    /** Runs a race that starts at the current node. The winner becomes the current node. */
    private <T> Race.Attempt<T> race(
            int attemptsMax,
            Function<NodeSocket, CompletableFuture<T>> step,
            long startNanos,
            long timeoutMillis,
            long silenceMillis)
            throws IOException {
        Race<T> race;
        synchronized (this) {
            NodeSocket first = currentNode();
            int number = connectionsOpened - 1;
            race = new Race<>(
                    index -> index == 0 ? first : connection((number + index) & Integer.MAX_VALUE),
                    attemptsMax,
                    staggerNanos,
                    step);
            inFlight = race;
        }
        try {
            Race.Attempt<T> winner = race.run(startNanos, timeoutMillis, silenceMillis);
            moveTo(winner);
            return winner;
        } catch (IOException | RuntimeException | Error e) {
            disconnect();
            throw e;
        }
    }

    private synchronized void moveTo(Race.Attempt<?> winner) {
        if (closed) {
            winner.node.close();
        } else if (winner.index > 0) {
            disconnect();
            node = winner.node;
            connectionsOpened = (connectionsOpened + winner.index) & Integer.MAX_VALUE;
        }
    }

    private <T> T decode(Race.Attempt<Response> winner, Decoder<T> decoder) throws IOException {
        boolean stay = false;
        try {
            T result = decoder.decode(winner.get());
            stay = true;
            return result;
        } catch (RejectedException e) {
            stay = !needsNewConnection(e.errorKind);
            throw e;
        } catch (ProtocolException e) {
            throw new IOException(winner.node.name() + ": " + e.getMessage(), e);
        } finally {
            if (!stay) {
                disconnect();
            }
        }
    }

    /** Another node may have a leader or be newer. After NO_PERMISSION, a new connection reads a rotated secret. */
    private static boolean needsNewConnection(String errorKind) {
        return errorKind.equals("UNAVAILABLE")
                || errorKind.equals("OUTCOME_UNKNOWN")
                // A follower with more capacity than the leader does not leave out the positions that the leader
                // rejects.
                || errorKind.equals("NO_SPACE")
                || errorKind.equals("UNSUPPORTED")
                || errorKind.equals("NO_PERMISSION");
    }

    private synchronized NodeSocket currentNode() throws IOException {
        if (closed) {
            throw new IOException(Race.CLOSED);
        }
        if (node == null) {
            node = connection(connectionsOpened);
            connectionsOpened = (connectionsOpened + 1) & Integer.MAX_VALUE;
        }
        return node;
    }

    /** Creates a connection. Consecutive numbers select the servers in turn. */
    private NodeSocket connection(int number) {
        List<InetSocketAddress> servers = settings.servers;
        InetSocketAddress server = servers.get((firstServer + number % servers.size()) % servers.size());
        return new NodeSocket(settings, server, number / servers.size(), guard);
    }

    private synchronized void disconnect() {
        search.stop();
        movedToLeader = false;
        if (inFlight != null) {
            inFlight.abort();
            inFlight = null;
        }
        if (node != null) {
            node.close();
            node = null;
        }
    }

    synchronized void close() {
        closed = true;
        disconnect();
    }
}
