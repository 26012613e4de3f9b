package io.tidemark.table.command;

import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * A command that the state machine can reject. Every node decides when it applies the entry, so a delayed command is
 * checked against the table as it is then. A rejected command changes nothing.
 */
public interface Decided {

    /** Returns why the command has no effect on this table, or null if the command is permitted. */
    @Nullable
    Rejection rejection(OffsetView table);
}
