/** The commands that change the offset table, and their encoding as Raft log entries. */
@NullMarked
package io.tidemark.table.command;

import org.jspecify.annotations.NullMarked;
