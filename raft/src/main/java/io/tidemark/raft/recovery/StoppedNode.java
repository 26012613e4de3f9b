package io.tidemark.raft.recovery;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.identity.IdentitySettings;
import io.tidemark.raft.identity.OfflineBootstrapper;
import io.tidemark.raft.identity.RollCall;
import io.tidemark.raft.identity.RollCall.Present;
import io.tidemark.raft.rpc.PeerTls;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.DirectoryLock;
import io.tidemark.raft.thread.ResourceStack;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A stopped node. A lock keeps it from starting until this object is closed. Used by one thread. */
public final class StoppedNode implements AutoCloseable {

    private final StoreSettings settings;
    private final IdentitySettings identity;
    private final DataDirectory directory;
    private final ResourceStack closing = new ResourceStack();
    private final boolean finishedBootstrap;

    /**
     * Locks the node's directory, and finishes a bootstrap that was interrupted while its storage was moved into place.
     *
     * @param change true to change the directory, false to only inspect it
     * @throws IOException if there is an interrupted bootstrap and {@code change} is false
     */
    StoppedNode(StoreSettings settings, boolean change) throws StoreStartException, IOException {
        this.settings = settings;
        this.identity = IdentitySettings.of(settings);
        this.directory = new DataDirectory(settings.rootDir(), settings.logPath());
        if (change) {
            closing.add(DirectoryLock.acquire(directory));
        } else {
            DirectoryLock.share(directory).ifPresent(closing::add);
        }
        this.finishedBootstrap = directory.hasSuccessor();
        if (finishedBootstrap) {
            try {
                finishBootstrap(change);
            } catch (Throwable e) {
                closing.close();
                throw e;
            }
        }
    }

    private void finishBootstrap(boolean change) throws StoreStartException, IOException {
        if (!change) {
            throw new IOException("a cluster bootstrap in " + directory.root()
                    + " was interrupted. To finish it, start the node or run the command with"
                    + " --execute.");
        }
        directory.adoptSuccessor();
    }

    /** Whether an interrupted bootstrap was finished. */
    boolean finishedBootstrap() {
        return finishedBootstrap;
    }

    String nodeId() {
        return settings.nodeId();
    }

    public DataDirectory directory() {
        return directory;
    }

    public Endpoint address() {
        return identity.address();
    }

    public OfflineBootstrapper bootstrapper() {
        return new OfflineBootstrapper(identity, directory);
    }

    /** Returns the running cluster members among these voters and the configured peers. */
    public List<Present> running(Collection<Endpoint> voters) throws IOException {
        Set<Endpoint> nodes = new LinkedHashSet<>(identity.peers().values());
        nodes.addAll(voters);
        nodes.remove(address());
        try (RaftRpc rpc = new RaftRpc(address(), settings.raftListenAddress(), PeerTls.of(settings, new Troubles()))) {
            // Does not listen: nodes that are waiting for this one would connect to the command instead.
            rpc.startClient();
            return RollCall.call(identity, rpc, nodes);
        }
    }

    @Override
    public void close() {
        closing.close();
    }
}
