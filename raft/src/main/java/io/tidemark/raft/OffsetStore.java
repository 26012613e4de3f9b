package io.tidemark.raft;

import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.Claim;
import io.tidemark.table.OffsetView;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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

    /**
     * Returns the numbers of the positions in {@code rows} that are not in this node's table. Ignores writes in flight.
     * With {@link #freeCapacity} and {@link BrokerRows#without}, a caller can leave out the positions that do not fit.
     * Looks up every row, so call it only if {@code rows} has more positions than may be created.
     */
    BitSet newPositions(BrokerRows rows);

    /** Returns the capacity that this node's table has for new positions. Ignores writes in flight. Never blocks. */
    FreeCapacity freeCapacity();

    /** Applies an operator's or a broker's change atomically, in one log entry. The change is ordered with the commits. */
    void change(TableChange change, ChangeListener listener);

    /** Returns why a broker's write should be rejected now, before it is decoded; or null. Never blocks. */
    default @Nullable StoreFailure overload() {
        return null;
    }

    /** Returns for how long the oldest write in flight has been on this node. Never blocks. */
    default Duration writeDelay() {
        return Duration.ZERO;
    }

    /** Returns how long brokers should pause between writes that may wait. Never blocks. */
    default Duration brokerPause() {
        return Duration.ZERO;
    }

    /** Whether this node is the leader, as far as it knows. Never blocks. */
    default boolean isLeader() {
        return status().role() == StoreStatus.Role.LEADER;
    }

    /** Reads positions, all at the same revision. */
    void query(OffsetQuery query, QueryListener listener);

    /** Reads the whole table at one revision. */
    void readAll(ReadConsistency consistency, TableListener listener);

    /**
     * Reads a broker's claim. The read is linearizable.
     *
     * @param broker the broker's name in the table; "" for the default broker
     * @param listener can also get the remainder of a {@linkplain Claim#isForgotten forgotten} claim
     */
    void readClaim(String broker, ReadListener<Optional<Claim>> listener);

    /**
     * Reads one row, as a replacing row; the result has no rows if the row does not exist. The read is linearizable.
     *
     * @param row a valid {@linkplain io.tidemark.core.offset.RowKey row key}
     */
    void readRow(String row, ReadListener<BrokerRows> listener);

    /**
     * Reads a broker's unseen changes with a revision above {@code since}. The read is linearizable. If there is no such change, waits for one for up to {@code wait}, without a thread. The
     * wait also ends when this node loses its leader.
     */
    Watch watch(String broker, long since, Duration wait, ReadListener<BrokerChanges> listener);

    /**
     * Reads a broker's claim and the rows that any entry has changed above {@code since}, and waits for a change like
     * {@link #watch}.
     *
     * @param since negative to only start the feed, and learn its first revision
     */
    Watch follow(String broker, long since, Duration wait, ReadListener<BrokerUpdate> listener);

    /**
     * Reads a group's changes with a revision above {@code since}, and waits for one like {@link #watch}.
     *
     * @param since negative to only start the watch, and learn its first revision
     */
    Watch watchGroup(String group, long since, Duration wait, ReadListener<GroupChanges> listener);

    /**
     * Reads a small part of the table, such as a bookmark's description. The read is linearizable.
     *
     * @param reader runs under the table's lock, and must not return null
     */
    <T> void read(Function<OffsetView, T> reader, ReadListener<T> listener);

    /** Returns the claims in this node's table, ordered by broker name. They can be stale. Never blocks. */
    List<Claim> claims();

    /** Returns one of the {@link #claims}. Never blocks. */
    Optional<Claim> claim(String broker);

    /** Returns whether this node's table has the remainder of a broker's {@linkplain Claim#isForgotten forgotten} claim. Never blocks. */
    boolean isForgotten(String broker);

    /** Returns the time on which most nodes agree, in milliseconds since the epoch. Compare the times of entries with this. */
    default long nowMillis() {
        return System.currentTimeMillis();
    }

    /** Returns when an operator last changed the positions of a broker that has a claim, or 0 if this node does not know. */
    default long operatedMillis(String broker) {
        return 0;
    }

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
