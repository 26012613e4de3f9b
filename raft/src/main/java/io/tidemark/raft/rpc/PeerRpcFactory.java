package io.tidemark.raft.rpc;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionEventType;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.util.SPI;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the RPC clients of JRaft and of Tidemark: an {@link OneProbeRpcClient} around a {@link PeerClient}. A connection
 * closes if sent data stays unacknowledged for {@link #UNACKNOWLEDGED_MILLIS_MAX}.
 *
 * <p>Without this timeout, a connection survives a network partition, and TCP retransmits with exponential backoff.
 * After a 15 s partition, the nodes could stay silent for another 15 s, whereas a new connection works immediately. A
 * slow or paused process keeps its connections until its receive buffer is full, because its kernel still acknowledges.
 *
 * <p>JRaft loads this factory as a service, and picks the one with the highest priority.
 */
@SPI(priority = 1)
public final class PeerRpcFactory extends BoltRaftRpcFactory {

    private static final Logger LOG = LoggerFactory.getLogger(PeerRpcFactory.class);

    /** Allows four transmissions on a local network: at 0, 200, 600 and 1,400 ms. */
    static final int UNACKNOWLEDGED_MILLIS_MAX = 1_500;

    @Override
    public RpcClient createRpcClient(@Nullable ConfigHelper<RpcClient> helper) {
        PeerClient client = new PeerClient();
        if (helper != null) {
            helper.config(client);
        }
        client.getRpcClient()
                .addConnectionEventProcessor(ConnectionEventType.CONNECT, (remote, connection) -> bound(connection));
        return new OneProbeRpcClient(client, System::nanoTime);
    }

    /** Returns the setup that JRaft applies to a node's client before starting it. */
    @Override
    public @Nullable ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        return options instanceof PeerNodeOptions node ? node.rpc()::configure : null;
    }

    private static void bound(Connection connection) {
        // TCP_USER_TIMEOUT requires Linux and epoll. Elsewhere, the system's default applies.
        if (connection.getChannel() instanceof EpollSocketChannel channel) {
            try {
                channel.config().setTcpUserTimeout(UNACKNOWLEDGED_MILLIS_MAX);
            } catch (ChannelException e) {
                LOG.debug("the connection to {} closed immediately after it was opened", channel.remoteAddress(), e);
            }
        }
    }
}
