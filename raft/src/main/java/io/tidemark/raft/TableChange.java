package io.tidemark.raft;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.Author;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claimant;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredNotice;
import io.tidemark.table.command.AdvanceBrokerOffsets;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.ClaimGroup;
import io.tidemark.table.command.CloneGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.ConditionalCommit;
import io.tidemark.table.command.ConditionalPosition;
import io.tidemark.table.command.CreateBookmark;
import io.tidemark.table.command.DeleteBookmark;
import io.tidemark.table.command.DeleteOffsets;
import io.tidemark.table.command.Fence;
import io.tidemark.table.command.ForgetBroker;
import io.tidemark.table.command.NoteBroker;
import io.tidemark.table.command.RaiseFormatLevel;
import io.tidemark.table.command.ReleaseGroupClaim;
import io.tidemark.table.command.ReleaseOffsets;
import io.tidemark.table.command.ResetOffsets;
import io.tidemark.table.command.RestoreOffsets;
import io.tidemark.table.command.WriteBrokerOffsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A write other than a consumer's commit, such as a reset or a delete. It is applied atomically, in one log entry. */
public final class TableChange {

    /**
     * Queue weight, in positions, of a change that scans every row. It is high so that only a few scans can be queued.
     */
    private static final int SCAN_WEIGHT = 4_096;

    private final Command command;
    private final int weight;
    private final boolean mayWait;

    private TableChange(Command command, int weight) {
        this(command, weight, false);
    }

    private TableChange(Command command, int weight, boolean mayWait) {
        this.mayWait = mayWait;
        this.command = command;
        this.weight = weight;
    }

    /**
     * Sets offsets and holds their positions. Commits to a held position fail with {@link FailureKind#HELD} until a
     * query acquires it. If a position occurs twice, the last offset wins.
     *
     * @param positions at least one
     */
    public static TableChange reset(List<Position> positions) {
        CommitOffsets command = commitOf(positions);
        return new TableChange(new ResetOffsets(command), command.positions());
    }

    /** Sets offsets for an operator, without holding them. Fails with {@link FailureKind#HELD} like a commit. */
    public static TableChange set(List<Position> positions) {
        CommitOffsets command = commitOf(positions);
        return new TableChange(command, command.positions());
    }

    private static CommitOffsets commitOf(List<Position> positions) {
        CommitOffsets.Builder batch = new CommitOffsets.Builder();
        for (Position position : positions) {
            batch.put(position.key(), position.offset());
        }
        return batch.build(0);
    }

    /** Sets and holds positions like {@link #reset}, and removes those whose offset is {@code OffsetView.NONE}. */
    public static TableChange restore(Map<PositionKey, Long> offsets) {
        return new TableChange(RestoreOffsets.of(0, offsets), offsets.size());
    }

    /** Commits all positions or none. Can fail with CONDITION_FAILED, FENCED or HELD. */
    public static TableChange commitIf(List<ConditionalPosition> positions, @Nullable Fence fence) {
        return new TableChange(new ConditionalCommit(0, positions, fence), positions.size());
    }

    /** Bookmarks the positions of a group, or of all groups if {@code group} is empty. */
    public static TableChange createBookmark(String name, String group) {
        return new TableChange(new CreateBookmark(0, name, group), SCAN_WEIGHT);
    }

    /** Deletes a bookmark, if it is of this group; "" stands for a bookmark of all groups. */
    public static TableChange deleteBookmark(String name, String group) {
        return new TableChange(new DeleteBookmark(0, name, group), 1);
    }

    /** Claims a part of a group by compare-and-set, like {@link #claim}. */
    public static TableChange claimGroup(String group, String scope, long previousToken, String owner, long session) {
        return new TableChange(new ClaimGroup(0, group, scope, previousToken, owner, session), 1);
    }

    public static TableChange releaseGroupClaim(String group, String scope, long token) {
        return new TableChange(new ReleaseGroupClaim(0, group, scope, token), 1);
    }

    /** Releases positions that a reset holds. Requires at least one key. */
    public static TableChange release(List<PositionKey> keys) {
        return new TableChange(new ReleaseOffsets(0, keys), keys.size());
    }

    /** Raises the cluster's format level. A level that is not higher changes nothing. */
    public static TableChange raiseFormatLevel(int level) {
        return new TableChange(new RaiseFormatLevel(0, level), 1);
    }

    /** Removes all positions of the selected rows. */
    public static TableChange delete(RowSelection rows) {
        return new TableChange(new DeleteOffsets(0, rows), weight(rows));
    }

    /**
     * Copies a group's positions to another group. For each copied topic, they replace all of the destination's
     * positions.
     *
     * @param source the source group, optionally limited to a topic and broker
     * @throws InvalidPositionException if the source has no group, or the destination is invalid or the same group
     */
    public static TableChange clone(RowSelection source, String destination) {
        return new TableChange(new CloneGroup(0, source, destination), weight(source));
    }

    /**
     * Claims a broker. Fails with {@link FailureKind#FENCED} unless {@code previousToken} is the current token and the
     * epoch is at least the current one, and with {@link FailureKind#NO_SPACE} if there are too many claims.
     *
     * @param broker the broker's name in the table; "" for the default broker
     * @throws IllegalArgumentException if the name is invalid or the token is negative
     */
    public static TableChange claim(String broker, long previousToken, Claimant claimant) {
        return of(new ClaimBroker(0, broker, previousToken, claimant));
    }

    /** Removes a broker's claim and unseen changes. The listener's count is 1 if there was a claim, otherwise 0. */
    public static TableChange forget(String broker) {
        return of(new ForgetBroker(0, broker));
    }

    /**
     * Replaces the notice in a broker's claim. Changes nothing if the broker has no claim.
     *
     * @throws IllegalArgumentException if the name, the kind or the text is invalid
     */
    public static TableChange note(String broker, String kind, String text) {
        return of(new NoteBroker(broker, new StoredNotice(kind, text, 0)));
    }

    /** Like {@link #note}, but leaves the claim unchanged. With an author, the note is an event of the history. */
    public static TableChange informationalNote(String broker, String kind, String text) {
        return of(new NoteBroker(broker, new StoredNotice(kind, text, 0), true));
    }

    /** Writes a broker's positions on behalf of its master. Can fail with {@link FailureKind#FENCED}. */
    public static TableChange write(BrokerWrite write) {
        return of(new WriteBrokerOffsets(0, write));
    }

    /**
     * Like {@link #write}, for a change that an admin tool made at the broker.
     *
     * @param previous the broker's offsets just before the change
     */
    public static TableChange adminChange(BrokerWrite write, BrokerRows previous, Author author) {
        return of(new WriteBrokerOffsets(0, write, previous)).by(author);
    }

    /** Moves a broker's positions forward on behalf of a slave. Can fail with {@link FailureKind#FENCED}. */
    public static TableChange advance(long token, long sequence, BrokerRows rows) {
        return of(new AdvanceBrokerOffsets(0, token, sequence, rows));
    }

    /** A broker has one command in flight, so the queue has a place for each broker's, within its limit on bytes. */
    private static TableChange of(BrokerCommand command) {
        return new TableChange(command, 1);
    }

    /** Returns this change with permission to wait a few milliseconds, so that it can share a round of replication. */
    public TableChange waitingForOthers() {
        return new TableChange(command, weight, true);
    }

    /** See {@link #waitingForOthers}. */
    public boolean mayWait() {
        return mayWait;
    }

    /** Returns this change with its author, which makes it an event of the history. */
    public TableChange by(Author author) {
        return new TableChange(new Authored(author, command), weight);
    }

    /** Returns the change as a command whose timestamp is not set yet. */
    public Command command() {
        return command;
    }

    private static int weight(RowSelection rows) {
        return rows.isOfOneRow() ? 1 : SCAN_WEIGHT;
    }

    /**
     * Returns the change's weight in the queue: the number of positions that it lists, or a high constant for a scan.
     */
    public int weight() {
        return weight;
    }
}
