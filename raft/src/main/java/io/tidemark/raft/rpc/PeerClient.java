package io.tidemark.raft.rpc;

import com.alipay.remoting.Connection;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.Url;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.remoting.rpc.RpcConnectionFactory;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * bolt's client without DNS lookups. It connects to the address that {@link PeerNames} has for a host, and closes a
 * connection once its host's name points elsewhere. The old address may be silent, or may belong to another node.
 * Its frames, and the responses to them, have a checksum. Thread-safe after {@link #init}.
 */
final class PeerClient extends BoltRpcClient {

    /** The open connections, and those that are being opened. */
    private final Map<Channel, Target> channels = new ConcurrentHashMap<>();

    private PeerNames names = new PeerNames(InetAddress::getAllByName);
    private ElectionTimeout electionTimeout = new ElectionTimeout(System::nanoTime);

    private record Target(String host, InetAddress address) {}

    PeerClient() {
        super(new RpcClient());
    }

    /**
     * Sets what all clients of a node share. Call before {@link #init}.
     *
     * @param tls null for plain connections
     */
    void configure(PeerNames shared, @Nullable PeerTls tls, ElectionTimeout timeout) {
        electionTimeout = timeout;
        names = shared;
        if (tls != null) {
            tls.secure(this);
        }
    }

    @Override
    public boolean init(RpcOptions options) {
        options.setEnableRpcChecksum(true);
        boolean started = super.init(options);
        // bolt creates its manager during start-up, and has no option for the factory.
        DefaultConnectionManager manager =
                (DefaultConnectionManager) getRpcClient().getConnectionManager();
        Connector connector = new Connector();
        connector.init(manager.getConnectionEventHandler());
        manager.setConnectionFactory(connector);
        names.addListener(this::closeOutdated);
        return started;
    }

    /** Reports followers' responses to the {@link ElectionTimeout}, and gives a heartbeat half of it, as JRaft intends. */
    @Override
    public void invokeAsync(
            Endpoint endpoint,
            Object request,
            @Nullable InvokeContext context,
            InvokeCallback callback,
            long timeoutMillis)
            throws InterruptedException, RemotingException {
        if (request instanceof AppendEntriesRequest append) {
            long millis = OneProbeRpcClient.isHeartbeat(append)
                    ? electionTimeout.millis(Math.toIntExact(2 * timeoutMillis)) / 2
                    : timeoutMillis;
            super.invokeAsync(endpoint, request, context, new TimedAppend(append.getTerm(), callback), millis);
        } else {
            super.invokeAsync(endpoint, request, context, callback, timeoutMillis);
        }
    }

    private final class TimedAppend implements InvokeCallback {
        private final long sentNanos = System.nanoTime();
        private final long term;
        private final InvokeCallback callback;

        TimedAppend(long term, InvokeCallback callback) {
            this.term = term;
            this.callback = callback;
        }

        @Override
        public void complete(@Nullable Object result, @Nullable Throwable failure) {
            if (result instanceof AppendEntriesResponse) {
                electionTimeout.followerResponded(term, sentNanos);
            }
            callback.complete(result, failure);
        }

        @Override
        public Executor executor() {
            return callback.executor();
        }
    }

    private void closeOutdated(String host, List<InetAddress> addresses) {
        channels.forEach((channel, target) -> {
            if (target.host().equals(host) && !addresses.contains(target.address())) {
                ChannelFuture unused = channel.close();
            }
        });
    }

    private final class Connector extends RpcConnectionFactory {

        Connector() {
            super(new ConcurrentHashMap<>(), getRpcClient());
        }

        @Override
        public Connection createConnection(Url url) throws Exception {
            // Only this version of this protocol has a checksum. All releases accept it.
            url.setProtocol(RpcProtocolV2.PROTOCOL_CODE);
            url.setVersion(RpcProtocolV2.PROTOCOL_VERSION_2);
            return super.createConnection(url);
        }

        @Override
        protected Channel doCreateConnection(String host, int port, int timeoutMillis) throws IOException {
            InetAddress address = address(host);
            // The address carries the host's name, against which TLS checks the certificate.
            ChannelFuture connecting = bootstrap
                    .clone()
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
                    .connect(new InetSocketAddress(address, port));
            Channel channel = connecting.channel();
            channels.put(channel, new Target(host, address));
            channel.closeFuture().addListener(closed -> channels.remove(channel));
            if (!connecting.awaitUninterruptibly().isSuccess()) {
                throw new IOException("cannot connect to " + address + " port " + port, connecting.cause());
            }
            try {
                channel.pipeline().addBefore("decoder", "check", new PeerFrameCheck(false, System::nanoTime));
            } catch (NoSuchElementException e) {
                throw new IOException(address + " port " + port + " closed the connection at once", e);
            }
            return channel;
        }

        private InetAddress address(String host) throws ConnectException {
            try {
                return names.address(host);
            } catch (UnknownHostException e) {
                // No cause: JRaft reports "nothing was sent" only if the root cause is a ConnectException.
                ConnectException failure = new ConnectException(e.getMessage());
                failure.addSuppressed(e);
                throw failure;
            }
        }
    }
}
