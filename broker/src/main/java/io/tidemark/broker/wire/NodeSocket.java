package io.tidemark.broker.wire;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.settings.PluginTls;
import io.tidemark.broker.settings.SigningAccount;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one node, and the thread that does its I/O.
 *
 * <p>The JDK has no timeout for a name lookup or a socket write. Every step that can block therefore runs on this
 * thread, and the caller waits for the result with a timeout. After a timeout, the caller closes the connection.
 */
final class NodeSocket {
    /** A host rejects a connection within a round trip. A later failure is the timeout of this host's kernel. */
    private static final long REFUSAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final PluginSettings settings;
    private final InetSocketAddress server;
    private final int round;
    private final @Nullable ClusterGuard guard;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final ExecutorService thread;
    private volatile @Nullable NodeDescription identity;
    private volatile boolean resolving;
    private volatile boolean reached;
    private volatile boolean connected;
    private volatile boolean receiving;
    private volatile boolean closed;

    // Accessed only by the I/O thread.
    private @Nullable Session session;
    private int opaque;

    /**
     * @param round how often this server was tried before; selects one of its host's addresses
     * @param guard checks the node's cluster before each request; null to accept any node
     */
    NodeSocket(PluginSettings settings, InetSocketAddress server, int round, @Nullable ClusterGuard guard) {
        this.guard = guard;
        this.settings = settings;
        this.server = server;
        this.round = round;
        thread = Executors.newSingleThreadExecutor(task -> {
            Thread created = new Thread(task, "tidemark-io-" + name(server));
            created.setDaemon(true);
            return created;
        });
    }

    static String name(InetSocketAddress server) {
        String host = server.getHostString();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + server.getPort();
    }

    /** Returns host:port. */
    String name() {
        return name(server);
    }

    boolean isResolving() {
        return resolving;
    }

    /** Returns whether the host has accepted the TCP connection, which it does even for a slow node. */
    boolean isReached() {
        return reached;
    }

    /** Returns whether the connection was ever established, and accepted by the guard. */
    boolean hasConnected() {
        return connected;
    }

    /** Returns the id of the node's cluster, or "" if the node has not been asked. */
    String clusterId() {
        NodeDescription node = identity;
        return node == null ? "" : node.clusterId;
    }

    /** Returns whether the response to the last request has begun to arrive. */
    boolean isReceiving() {
        return receiving;
    }

    /** Connects without sending a request. The result is this object. */
    CompletableFuture<NodeSocket> open() {
        return submit(() -> {
            session();
            return this;
        });
    }

    /** Connects if necessary, sends the request and reads its response. An error response fails the future. */
    CompletableFuture<Response> send(RequestFrame request) {
        receiving = false;
        return submit(() -> call(request));
    }

    /** Like {@link #send}, but blocks. Only for a task on the I/O thread. */
    Response call(RequestFrame request) throws IOException {
        return exchange(session(), request);
    }

    /** Looks up the server's addresses. Only for a task on the I/O thread. */
    InetAddress[] resolve() throws IOException {
        return InetAddress.getAllByName(server.getHostString());
    }

    /** Runs a task on the I/O thread. */
    <T> CompletableFuture<T> submit(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                result.complete(task.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private Session session() throws IOException {
        if (session == null) {
            session = connect();
        }
        if (guard != null) {
            if (identity == null) {
                identity = NodeDescription.decode(exchange(session, NodeDescription.request(guard.brokerName)), name());
            }
            guard.require(name(), identity);
        }
        connected = true;
        return session;
    }

    private Response exchange(Session session, RequestFrame request) throws IOException {
        SigningAccount account = settings.account;
        if (account != null) {
            request.sign(account.name, session.isAccepted ? account.acceptedSecretKey() : session.secretKey);
        }
        long startNanos = System.nanoTime();
        session.out.write(request.encode(++opaque));
        try {
            session.in.mark(1);
            receiving = session.in.read() >= 0;
            session.in.reset();
            Response response = Response.read(session.in, opaque);
            if (guard != null) {
                guard.responded(System.nanoTime() - startNanos);
            }
            response.requireSuccess(name());
            if (account != null && !session.isAccepted) {
                account.accepted(session.secretKey);
                session.isAccepted = true;
            }
            return response;
        } catch (EOFException e) {
            String hint = opaque == 1 ? " before its first response; check the TLS settings and the node's log" : "";
            throw new IOException("the node closed the connection" + hint, e);
        } catch (SSLException e) {
            // A broken connection has a cause, and an alert has none.
            throw opaque == 1 && e.getCause() == null ? new CertificateRejectedException(e) : e;
        }
    }

    private Session connect() throws IOException {
        resolving = true;
        InetAddress[] addresses = resolve();
        resolving = false;
        socket.setTcpNoDelay(true);
        dial(new InetSocketAddress(addresses[round % addresses.length], server.getPort()));
        reached = true;
        PluginTls tls = settings.tls;
        SigningAccount account = settings.account;
        return new Session(tls == null ? socket : handshake(tls), account == null ? "" : account.readSecretKey());
    }

    /** Gives each cause of a failure an exception type of its own, which the JDK does not. */
    private void dial(InetSocketAddress address) throws IOException {
        long startNanos = System.nanoTime();
        try {
            socket.connect(address);
        } catch (SocketException e) {
            boolean isLate = System.nanoTime() - startNanos >= REFUSAL_NANOS_MAX;
            if (closed || e instanceof NoRouteToHostException || (e instanceof ConnectException && !isLate)) {
                throw e;
            }
            IOException typed =
                    isLate ? new SocketTimeoutException(e.getMessage()) : new NoRouteToHostException(e.getMessage());
            typed.initCause(e);
            throw typed;
        }
    }

    private Socket handshake(PluginTls tls) throws IOException {
        SSLSocket secure = (SSLSocket) tls.readContext()
                .getSocketFactory()
                .createSocket(socket, server.getHostString(), server.getPort(), true);
        SSLParameters parameters = secure.getSSLParameters();
        // Java 8 has TLS 1.3 only from update 261.
        parameters.setProtocols(Arrays.stream(secure.getSupportedProtocols())
                .filter(protocol -> protocol.equals("TLSv1.3") || protocol.equals("TLSv1.2"))
                .toArray(String[]::new));
        if (tls.hostNameVerification) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        tls.presented(name(), (X509Certificate) secure.getSession().getPeerCertificates()[0]);
        return secure;
    }

    /** Closes the TCP socket, which ends a blocked read or write. Closing the TLS socket could itself block. */
    void close() {
        closed = true;
        thread.shutdown();
        try {
            socket.close();
        } catch (IOException e) {
            Logger.getLogger(NodeSocket.class.getName())
                    .log(Level.WARNING, "tidemark: cannot close the socket to " + name(), e);
        }
    }

    /** The streams of an established connection, and the secret key as read when it was opened. */
    private static final class Session {
        final DataInputStream in;
        final OutputStream out;
        final String secretKey;

        /** Whether the node has accepted that key. The connection then follows a rotation. */
        boolean isAccepted;

        Session(Socket socket, String secretKey) throws IOException {
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            out = socket.getOutputStream();
            this.secretKey = secretKey;
        }
    }
}
