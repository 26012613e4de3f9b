package io.tidemark.server;

import io.tidemark.history.OffsetHistory;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.StoreHost;
import io.tidemark.raft.StoreSettings;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.settings.ServerSettings;
import java.util.Optional;

/** Opens a node's store. */
@FunctionalInterface
interface StoreFactory {

    /**
     * Opens the data directory and joins the cluster, or bootstraps it with the other members.
     *
     * @throws NodeStartException if the store cannot be opened; the message says why and what to do
     * @throws InterruptedException if shutdown is requested while the node waits for other members
     */
    OpenStore open(ServerSettings settings, StoreHost host) throws NodeStartException, InterruptedException;

    /** Begins the part of {@link #open} that needs no port, in the background. Errors are left to {@link #open}. */
    default void prepare(StoreSettings settings) {}

    /** Releases what {@link #prepare} has acquired, unless {@link #open} was called. */
    default void abandon() {}

    /**
     * An open store.
     *
     * @param peers the channels to the other members
     * @param close transfers leadership, writes a snapshot and unlocks the directory; blocks until that is done
     */
    record OpenStore(OffsetStore store, OffsetHistory history, Optional<PeerMessages> peers, Runnable close) {

        /** Creates a store that has no Raft port. */
        OpenStore(NodeStore store, Runnable close) {
            this(store, store.history(), Optional.empty(), close);
        }
    }
}
