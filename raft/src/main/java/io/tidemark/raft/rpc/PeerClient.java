package io.tidemark.raft.rpc;

import com.alipay.remoting.Connection;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.RejectedExecutionPolicy;
import com.alipay.remoting.RejectionProcessableInvokeCallback;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * bolt's client, changed so that it never waits for a connection or a name. JRaft connects while it holds its node's or
 * a replicator's lock, so one silent host would stall elections, reads and replication. Here a request without a
 * connection fails at once with a {@link ConnectionFailureException}, and the {@link PeerConnector} connects in the
 * background. Its frames, and the responses to them, have a checksum. Thread-safe after {@link #init}.
 */
final class PeerClient extends BoltRpcClient {

    private final PeerConnector connector;
    private final PeerCalls calls = new PeerCalls();

    private final ElectionTimeout electionTimeout;
    private Duration connectTimeout = Duration.ZERO;

    /**
     * Creates a client with what all clients of a node share.
     *
     * @param tls null for plain connections
     */
    PeerClient(PeerNames names, @Nullable PeerTls tls, ElectionTimeout electionTimeout) {
        super(new RpcClient());
        this.connector = new PeerConnector(getRpcClient(), names, calls);
        this.electionTimeout = electionTimeout;
        if (tls != null) {
            tls.secure(this);
        }
    }

    @Override
    public boolean init(RpcOptions options) {
        connectTimeout = Duration.ofMillis(options.getRpcConnectTimeoutMs());
        options.setEnableBoltReconnect(false);
        boolean started = super.init(options);
        connector.init(((DefaultConnectionManager) getRpcClient().getConnectionManager()).getConnectionEventHandler());
        return started;
    }

    /** As {@link PeerConnector#connect}. */
    CompletableFuture<Connection> connect(Endpoint peer, Duration timeout) {
        return connector.connect(peer, timeout);
    }

    /** As {@link PeerConnector#isUnreachable}. */
    boolean isUnreachable(Endpoint peer) {
        return connector.isUnreachable(peer);
    }

    @Override
    public boolean checkConnection(Endpoint peer) {
        return connector.usable(peer) != null;
    }

    @Override
    public boolean checkConnection(Endpoint peer, boolean createIfAbsent) {
        boolean usable = checkConnection(peer);
        if (!usable && createIfAbsent) {
            var unused = connect(peer, connectTimeout);
        }
        return usable;
    }

    /** Starts to connect, and fails. A node's only synchronous request is JRaft's ping of a peer without a connection. */
    @Override
    public Object invokeSync(Endpoint peer, Object request, @Nullable InvokeContext context, long timeoutMillis)
            throws RemotingException {
        throw notConnected(peer);
    }

    /** Reports followers' responses to the {@link ElectionTimeout}, and gives a heartbeat half of it, as JRaft intends. */
    @Override
    public void invokeAsync(
            Endpoint endpoint,
            Object request,
            @Nullable InvokeContext context,
            InvokeCallback callback,
            long timeoutMillis)
            throws RemotingException {
        Connection connection = connector.usable(endpoint);
        if (connection == null) {
            throw notConnected(endpoint);
        }
        int millis = Math.toIntExact(timeoutMillis);
        if (request instanceof AppendEntriesRequest append && OneProbeRpcClient.isHeartbeat(append)) {
            millis = electionTimeout.millis(2 * millis) / 2;
        }
        try {
            calls.send(connection, request, new Call(endpoint, request, callback), millis);
        } catch (com.alipay.remoting.exception.RemotingException e) {
            throw new RemotingException(e);
        }
    }

    private ConnectionFailureException notConnected(Endpoint peer) {
        var unused = connect(peer, connectTimeout);
        return new ConnectionFailureException("no usable connection to " + peer);
    }

    @Override
    public void shutdown() {
        connector.close();
        super.shutdown();
    }

    /** A request in flight. */
    private final class Call implements RejectionProcessableInvokeCallback {
        private final long sentNanos = System.nanoTime();
        private final Endpoint peer;
        private final long term;
        private final InvokeCallback callback;

        Call(Endpoint peer, Object request, InvokeCallback callback) {
            this.peer = peer;
            this.term = request instanceof AppendEntriesRequest append ? append.getTerm() : 0;
            this.callback = callback;
        }

        @Override
        public void onResponse(Object result) {
            if (result instanceof AppendEntriesResponse) {
                electionTimeout.followerResponded(term, sentNanos);
            }
            callback.complete(result, null);
        }

        @Override
        public void onException(Throwable failure) {
            // JRaft repeats the request after a heartbeat interval. Without a connection by then, it would wait for
            // another.
            checkConnection(peer, true);
            callback.complete(null, failure);
        }

        @Override
        public Executor getExecutor() {
            return callback.executor();
        }

        @Override
        public RejectedExecutionPolicy rejectedExecutionPolicy() {
            return RejectedExecutionPolicy.CALLER_HANDLE_EXCEPTION;
        }
    }
}
