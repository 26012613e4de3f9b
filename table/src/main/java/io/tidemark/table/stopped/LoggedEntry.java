package io.tidemark.table.stopped;

import io.tidemark.table.Author;
import org.jspecify.annotations.Nullable;

/**
 * A summary of one Raft log entry, or a problem found in the log. Unknown values are null.
 *
 * @param index the log index; null for a problem with the log as a whole
 * @param term the Raft term in which it was proposed
 * @param type the command type, such as {@code CommitOffsets}; {@code configuration} or {@code no-op} for Raft's own
 *     entries
 * @param timeMillis when the leader made the command, in milliseconds since the epoch; Raft's own entries have none
 * @param positions the number of positions in the command; null if it does not list individual positions
 * @param bytes the size of the entry's data, in bytes
 * @param problem the problem, or "" for a valid entry
 * @param author who made the change and why, if the entry records that
 */
public record LoggedEntry(
        @Nullable Long index,
        @Nullable Long term,
        @Nullable String type,
        @Nullable Long timeMillis,
        @Nullable Integer positions,
        @Nullable Integer bytes,
        String problem,
        @Nullable Author author) {

    /** Creates a record of a problem at an index, or with the whole log if the index is null. */
    public static LoggedEntry problem(@Nullable Long index, String problem) {
        return new LoggedEntry(index, null, null, null, null, null, problem, null);
    }
}
