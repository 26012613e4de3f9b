package io.tidemark.raft;

/**
 * The replicated table of offsets as the rest of a node sees it. Every method returns at once and may be called from
 * any thread; a listener hears exactly one of its methods, once, on a thread of the store, and must not block it.
 */
public interface OffsetStore {

    /** Commits offsets: all positions in one log entry, or none. */
    void commit(OffsetCommit commit, CommitListener listener);

    /**
     * Whether a commit would add positions to the table and leave it with more than {@code positions} of them; as this
     * node knows the table, which lacks what is under way.
     */
    boolean addsBeyond(OffsetCommit commit, long positions);

    /** How many positions of a commit the table does not hold; likewise. */
    int newPositions(OffsetCommit commit);

    /**
     * Changes the table on behalf of an operator: all of the change in one log entry, or nothing. It keeps its place
     * among the commits.
     */
    void change(TableChange change, ChangeListener listener);

    /** Reads positions, all at one log entry's boundary. */
    void query(OffsetQuery query, QueryListener listener);

    /** Reads the whole table at one log entry's boundary. */
    void readAll(ReadConsistency consistency, TableListener listener);

    /** Has this node save its table and publish it as consumerOffset.json now, and not at the next interval. */
    void saveSnapshot(SnapshotListener listener);

    /**
     * Begins a copy of the table: has this node catch up with all that was acknowledged anywhere before, save it, and
     * answers with the first part of the snapshot's file.
     */
    void beginCopy(SnapshotPartListener listener);

    /**
     * Reads a further part of a snapshot of which a copy was begun here.
     *
     * @param revision the snapshot's
     * @param from the byte of its file with which the part begins
     */
    void continueCopy(long revision, long from, SnapshotPartListener listener);

    /** What this node knows of itself and its cluster; read from cached values, never blocks. */
    StoreStatus status();

    /** What this node measures of itself; read from cached values, never blocks. */
    StoreFigures figures();

    /**
     * Changes who is a member or who leads. Only the leader does it; another node answers with
     * {@link FailureKind#UNAVAILABLE} and the leader's name.
     */
    void administer(AdminRequest request, AdminListener listener);
}
