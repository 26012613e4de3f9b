package io.tidemark.server.request;

import io.tidemark.history.OffsetHistory;
import io.tidemark.raft.OffsetStore;

/** All that a node serves requests from: the replicated table, and its own record of the table's past. */
public interface NodeStore extends OffsetStore {

    OffsetHistory history();
}
