package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.util.Endpoint;

/** Servers for tests that run JRaft's nodes with JRaft's own client, whose frames a Raft port rejects because they have no checksum. */
public final class PlainServers {

    private PlainServers() {}

    /** Returns a server that listens only on this address once it is initialized. */
    public static RpcServer on(Endpoint address) {
        RpcServer server =
                new BoltRpcServer(new com.alipay.remoting.rpc.RpcServer(address.getIp(), address.getPort(), true));
        RaftRpcServerFactory.addRaftRequestProcessors(server);
        return server;
    }
}
