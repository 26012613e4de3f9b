package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.ConnectionClosedEventListener;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import org.jspecify.annotations.Nullable;

/**
 * JRaft's view of the {@link PeerServer}. It keeps the thread that handles a leader's entries until the port closes.
 *
 * <p>JRaft 1.4.1 ends that thread when the leader's connection closes, and waits for it while holding a lock. If the
 * thread still has a request, it needs the same lock, and the deadlock lasts 15 s. The next leader's requests need that
 * lock too, so the cluster would be down meanwhile. The price is one idle thread for each member that has led.
 */
final class JraftServer extends BoltRpcServer {

    private volatile @Nullable AppendEntriesRequestProcessor appends;

    JraftServer(PeerServer server) {
        super(server);
    }

    @Override
    public void registerConnectionClosedEventListener(ConnectionClosedEventListener listener) {
        if (listener instanceof AppendEntriesRequestProcessor processor) {
            appends = processor;
        } else {
            super.registerConnectionClosedEventListener(listener);
        }
    }

    @Override
    public void shutdown() {
        super.shutdown();
        AppendEntriesRequestProcessor processor = appends;
        if (processor != null) {
            processor.destroy();
        }
    }
}
