package io.tidemark.raft;

/**
 * The replicated offset table, as the rest of a node uses it. All methods are thread-safe and return immediately. The
 * store calls exactly one method of a listener, once, usually on a store thread. Listeners must not block.
 */
public interface OffsetStore {

    /** Commits offsets: all positions in one log entry, or none. */
    void commit(OffsetCommit commit, CommitListener listener);

    /**
     * Whether a commit would add positions and leave the table with more than {@code positions} positions. Checks this
     * node's table, which does not include writes in flight.
     */
    boolean addsBeyond(OffsetCommit commit, long positions);

    /** Returns the number of a commit's positions that are not in this node's table. Ignores writes in flight. */
    int newPositions(OffsetCommit commit);

    /** Applies an operator's change atomically, in one log entry. The change is ordered with the commits. */
    void change(TableChange change, ChangeListener listener);

    /** Reads positions, all at the same revision. */
    void query(OffsetQuery query, QueryListener listener);

    /** Reads the whole table at one revision. */
    void readAll(ReadConsistency consistency, TableListener listener);

    /** Saves a snapshot on this node and publishes it as consumerOffset.json, without waiting for the next interval. */
    void saveSnapshot(SnapshotListener listener);

    /**
     * Starts a copy of the table. The node catches up with every write acknowledged before the call, saves a snapshot,
     * and returns the first part of the snapshot file.
     */
    void beginCopy(SnapshotPartListener listener);

    /**
     * Reads another part of a snapshot whose copy was started on this node.
     *
     * @param revision the snapshot's revision
     * @param from the byte offset of the part in the file
     */
    void continueCopy(long revision, long from, SnapshotPartListener listener);

    /** Returns this node's view of itself and its cluster. Uses cached values and never blocks. */
    StoreStatus status();

    /** Returns this node's statistics. Uses cached values and never blocks. */
    StoreFigures figures();

    /**
     * Changes the members, the leader or the format level. A node that is not the leader fails the request with
     * {@link FailureKind#UNAVAILABLE} and names the leader.
     */
    void administer(AdminRequest request, AdminListener listener);
}
