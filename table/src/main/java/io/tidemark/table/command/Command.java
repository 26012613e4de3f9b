package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.table.OffsetEditor;

/**
 * An immutable change to the offset table, replicated as one Raft log entry. A command is applied atomically and has
 * the same effect on every node.
 */
public sealed interface Command
        permits CommitOffsets,
                ResetOffsets,
                ReleaseOffsets,
                DeleteOffsets,
                CloneGroup,
                NoOp,
                RaiseFormatLevel,
                BrokerCommand,
                Authored,
                RestoreOffsets,
                CreateBookmark,
                DeleteBookmark,
                ClaimGroup,
                ReleaseGroupClaim,
                ConditionalCommit {

    /** Returns when the leader created the command, in milliseconds since the epoch. The table uses no other clock. */
    long timeMillis();

    /** Returns a copy of this command with the given timestamp. */
    Command at(long timeMillis);

    /** Writes the body of the log entry. Every number is a varint in its shortest encoding. */
    void writeBody(ByteWriter body);

    /** Applies the change. Commands are validated on construction, so this method never encounters invalid content. */
    void applyTo(OffsetEditor editor);

    /** Returns the command inside an {@link Authored}; any other command returns itself. */
    default Command unwrapped() {
        return this;
    }

    /**
     * Validates a command's timestamp and returns it.
     *
     * @throws IllegalArgumentException if the time is before the epoch
     */
    static long requireTime(long timeMillis) {
        if (timeMillis < 0) {
            throw new IllegalArgumentException("timeMillis=" + timeMillis + ", expected 0 or more");
        }
        return timeMillis;
    }
}
