package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An RPC client that keeps a leader from sending concurrent probes to one follower. Thread-safe.
 *
 * <p>A leader sends a probe to find the end of a follower's log, and repeats a failed probe every heartbeat interval.
 * JRaft 1.4.1 also sends a probe for every rejected heartbeat. If a snapshot truncates the leader's log between two
 * concurrent probes, the second becomes {@code InstallSnapshot}. The rejection of the first probe then closes that
 * snapshot, but the leader still considers the installation in progress. The follower gets only heartbeats until it
 * restarts or the leader changes. (In {@code Replicator}, {@code onAppendEntriesReturned} resets the requests in flight
 * but not the state, which {@code installSnapshot} then finds to be {@code Snapshot}.)
 *
 * <p>So this client removes the follower's last log index from a rejected heartbeat, which prevents the extra probe. It
 * keeps the index if the follower was sent no probe or entries for {@link #IDLE_NANOS}, because nothing else would make
 * an idle leader probe.
 */
final class OneProbeRpcClient implements RpcClient {

    /**
     * Much longer than the heartbeat interval, at which failed probes are repeated.
     */
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RpcClient client;
    private final LongSupplier nanoTime;

    /** When each follower was last sent a probe or entries. */
    private final ConcurrentMap<Endpoint, Long> appendedNanos = new ConcurrentHashMap<>();

    OneProbeRpcClient(RpcClient client, LongSupplier nanoTime) {
        this.client = client;
        this.nanoTime = nanoTime;
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint,
            Object request,
            @Nullable InvokeContext context,
            InvokeCallback callback,
            long timeoutMillis)
            throws InterruptedException, RemotingException {
        InvokeCallback effective = callback;
        if (request instanceof AppendEntriesRequest append) {
            if (isHeartbeat(append)) {
                effective = new HeartbeatAnswer(endpoint, callback);
            } else {
                appendedNanos.put(endpoint, nanoTime.getAsLong());
            }
        }
        client.invokeAsync(endpoint, request, context, effective, timeoutMillis);
    }

    /** Distinguishes heartbeats from probes as JRaft does: a probe has a data field of zero bytes. */
    static boolean isHeartbeat(AppendEntriesRequest request) {
        return request.getEntriesCount() == 0 && !request.hasData();
    }

    private boolean isIdle(Endpoint endpoint) {
        Long last = appendedNanos.get(endpoint);
        return last == null || nanoTime.getAsLong() - last >= IDLE_NANOS;
    }

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return client.checkConnection(endpoint);
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        return client.checkConnection(endpoint, createIfAbsent);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        client.closeConnection(endpoint);
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicators) {
        client.registerConnectEventListener(replicators);
    }

    @Override
    public Object invokeSync(Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMillis)
            throws InterruptedException, RemotingException {
        return client.invokeSync(endpoint, request, context, timeoutMillis);
    }

    @Override
    public boolean init(RpcOptions options) {
        return client.init(options);
    }

    @Override
    public void shutdown() {
        client.shutdown();
    }

    /** Filters the response to a heartbeat. */
    private final class HeartbeatAnswer implements InvokeCallback {

        private final Endpoint follower;
        private final InvokeCallback callback;

        HeartbeatAnswer(Endpoint follower, InvokeCallback callback) {
            this.follower = follower;
            this.callback = callback;
        }

        @Override
        public void complete(@Nullable Object result, @Nullable Throwable failure) {
            callback.complete(isIdle(follower) ? result : withoutLogEnd(result), failure);
        }

        /** Removes the follower's last log index from a rejection. */
        private @Nullable Object withoutLogEnd(@Nullable Object result) {
            return result instanceof AppendEntriesResponse response && !response.getSuccess()
                    ? response.toBuilder().clearLastLogIndex().build()
                    : result;
        }

        @Override
        public Executor executor() {
            return callback.executor();
        }
    }
}
