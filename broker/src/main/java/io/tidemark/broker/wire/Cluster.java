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
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The configured nodes. Sends each request once, to the current node, and moves to the next node after a failure.
 * Only one thread may make calls; {@link #close} is thread-safe.
 */
final class Cluster {
    private static final String CLOSED = "the connection to Tidemark is closed";

    /** Converts a successful response to a call's result. */
    interface Decoder<T> {
        T decode(Response response) throws ProtocolException;
    }

    private final PluginSettings settings;
    private final int firstServer;

    // Guarded by this.
    private int connectionsOpened;
    private @Nullable NodeSocket node;
    private @Nullable Future<Response> inFlight;
    private boolean closed;

    Cluster(PluginSettings settings) {
        this.settings = settings;
        firstServer = ThreadLocalRandom.current().nextInt(settings.servers().size());
    }

    /** @param waitMillis how long the node may delay its response on purpose */
    <T> T call(Request request, int waitMillis, Decoder<T> decoder) throws IOException {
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
            Response response = await(pending, server, (long) settings.requestTimeoutMillis() + waitMillis);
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
            List<InetSocketAddress> servers = settings.servers();
            InetSocketAddress server = servers.get((firstServer + connectionsOpened % servers.size()) % servers.size());
            node = new NodeSocket(settings, server, connectionsOpened / servers.size());
            connectionsOpened = (connectionsOpened + 1) & Integer.MAX_VALUE;
        }
        return node;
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
        if (inFlight != null) {
            inFlight.cancel(false);
            inFlight = null;
        }
        if (node != null) {
            try {
                node.close();
            } catch (IOException e) {
                Logger.getLogger(Cluster.class.getName())
                        .log(Level.WARNING, "tidemark: cannot close the socket to " + node.name(), e);
            }
            node = null;
        }
    }

    synchronized void close() {
        closed = true;
        disconnect();
    }
}
