package io.tidemark.raft.recovery;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.identity.IdentitySettings;
import io.tidemark.raft.identity.LoneFounder;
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

/** A node whose process does not run, and cannot be started before this is closed. One thread uses it. */
public final class StoppedNode implements AutoCloseable {

    private final StoreSettings settings;
    private final IdentitySettings identity;
    private final DataDirectory directory;
    private final ResourceStack closing = new ResourceStack();
    private final boolean finishedFounding;

    /**
     * Locks its directory, and finishes a founding that was interrupted there when all was made and only had to be put in its
     * place.
     *
     * @param change whether it is going to be changed; else it is only looked at
     * @throws IOException there is such a founding, and nothing may be changed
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
        this.finishedFounding = directory.hasSuccessor();
        if (finishedFounding) {
            try {
                finishFounding(change);
            } catch (Throwable e) {
                closing.close();
                throw e;
            }
        }
    }

    private void finishFounding(boolean change) throws StoreStartException, IOException {
        if (!change) {
            throw new IOException(
                    "a cluster was being founded in " + directory.root()
                            + " when that was interrupted. Start the node, or run the command with --execute: either finishes it.");
        }
        directory.adoptSuccessor();
    }

    /** Whether there was a founding to finish. */
    boolean finishedFounding() {
        return finishedFounding;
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

    public LoneFounder founder() {
        return new LoneFounder(identity, directory);
    }

    /** Which others run and belong to a cluster, of these voters and of the nodes that the settings name. */
    public List<Present> running(Collection<Endpoint> voters) throws IOException {
        Set<Endpoint> nodes = new LinkedHashSet<>(identity.peers().values());
        nodes.addAll(voters);
        nodes.remove(address());
        try (RaftRpc rpc = new RaftRpc(address(), PeerTls.of(settings, new Troubles()))) {
            rpc.start();
            return RollCall.call(identity, rpc, nodes);
        }
    }

    @Override
    public void close() {
        closing.close();
    }
}
