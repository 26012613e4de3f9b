package io.tidemark.broker.wire;

import io.tidemark.broker.settings.PluginSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The configured nodes. Sends each request once, to the current node, and moves to the next node after a failure.
 * Writes also move to the leader.
 * Only one thread may make calls; {@link #close} is thread-safe.
 */
final class Cluster {
    private static final String CLOSED = "the connection to Tidemark is closed";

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
    private final int firstServer;

    /** Whether the last write succeeded quickly. */
    private boolean wasQuick;

    // Guarded by this.
    private final LeaderSearch search;
    private int connectionsOpened;
    private @Nullable NodeSocket node;
    private boolean movedToLeader;
    private @Nullable Future<Response> inFlight;
    private boolean closed;

    /** {@link LeaderSearch} describes {@code question} and {@code isOwnCluster}. */
    Cluster(PluginSettings settings, Supplier<Request> question, Predicate<Response> isOwnCluster) {
        this.settings = settings;
        firstServer = ThreadLocalRandom.current().nextInt(settings.servers().size());
        search = new LeaderSearch(this::connection, question, isOwnCluster, System::nanoTime);
    }

    /** @param waitMillis how long the node may delay its response on purpose */
    <T> T call(Request request, int waitMillis, Decoder<T> decoder) throws IOException {
        return exchange(request, (long) settings.requestTimeoutMillis() + waitMillis, decoder);
    }

    /** Like {@link #call}, but looks for the leader if a follower responds. */
    <T> T write(Request request, Decoder<T> decoder) throws IOException {
        boolean atLeader = moveToLeader() && wasQuick;
        long startNanos = System.nanoTime();
        wasQuick = false;
        int timeoutMillis = settings.requestTimeoutMillis();
        try {
            return exchange(
                    request, atLeader ? Math.min(timeoutMillis, LEADER_TIMEOUT_MILLIS) : timeoutMillis, response -> {
                        wasQuick = System.nanoTime() - startNanos <= QUICK_NANOS;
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
        LeaderSearch.Probe found = search.poll();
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
            search.start(connectionsOpened, Math.max(2, settings.servers().size() - 1));
        }
    }

    private synchronized void pauseSearch() {
        search.pause();
    }

    private <T> T exchange(Request request, long timeoutMillis, Decoder<T> decoder) throws IOException {
        String server;
        Future<Response> pending;
        synchronized (this) {
            NodeSocket current = currentNode();
            server = current.name();
            pending = current.send(request);
            inFlight = pending;
        }
        boolean stay = false;
        try {
            Response response = await(pending, server, timeoutMillis);
            response.requireSuccess(server);
            T result = decoder.decode(response);
            stay = true;
            return result;
        } catch (RejectedException e) {
            stay = !needsNewConnection(e.errorKind());
            throw e;
        } catch (ProtocolException e) {
            throw new IOException(server + ": " + e.getMessage(), e);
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
            throw new IOException(CLOSED);
        }
        if (node == null) {
            node = connection(connectionsOpened);
            connectionsOpened = (connectionsOpened + 1) & Integer.MAX_VALUE;
        }
        return node;
    }

    /** Creates a connection. Consecutive numbers select the servers in turn. */
    private NodeSocket connection(int number) {
        List<InetSocketAddress> servers = settings.servers();
        InetSocketAddress server = servers.get((firstServer + number % servers.size()) % servers.size());
        return new NodeSocket(settings, server, number / servers.size());
    }

    private static Response await(Future<Response> pending, String server, long timeoutMillis) throws IOException {
        try {
            return pending.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new SocketTimeoutException(server + ": no response within " + timeoutMillis + " ms");
        } catch (CancellationException e) {
            throw new IOException(server + ": " + CLOSED, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(server + ": interrupted while waiting for the response");
        } catch (ExecutionException e) {
            throw new IOException(server + ": " + describe(e.getCause()), e.getCause());
        }
    }

    /** Adds the type unless the message is the plug-in's own. UnknownHostException's message may be just a name. */
    private static String describe(@Nullable Throwable cause) {
        if (cause != null && (cause.getClass() == IOException.class || cause instanceof ProtocolException)) {
            return String.valueOf(cause.getMessage());
        }
        return String.valueOf(cause);
    }

    private synchronized void disconnect() {
        search.stop();
        movedToLeader = false;
        if (inFlight != null) {
            inFlight.cancel(false);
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
