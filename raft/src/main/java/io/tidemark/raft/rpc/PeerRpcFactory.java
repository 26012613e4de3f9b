package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.util.SPI;
import org.jspecify.annotations.Nullable;

/**
 * Creates the RPC client of a node's JRaft: an {@link OneProbeRpcClient} around a {@link PeerClient}. JRaft loads this
 * factory as a service, and picks the one with the highest priority. Any other user of JRaft in the process, such as a
 * benchmark, gets JRaft's own client.
 */
@SPI(priority = 1)
public final class PeerRpcFactory extends BoltRaftRpcFactory {

    /** Carries the node's Raft port from its options to {@link #createRpcClient}. */
    private record OfNode(RaftRpc rpc) implements ConfigHelper<RpcClient> {
        @Override
        public void config(RpcClient client) {}
    }

    @Override
    public @Nullable ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        return options instanceof PeerNodeOptions node ? new OfNode(node.rpc()) : null;
    }

    @Override
    public RpcClient createRpcClient(@Nullable ConfigHelper<RpcClient> helper) {
        return helper instanceof OfNode node
                ? new OneProbeRpcClient(node.rpc().newClient(), System::nanoTime)
                : super.createRpcClient(helper);
    }
}
