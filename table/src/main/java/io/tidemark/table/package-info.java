/** The in-memory offset table and its frozen views. Starts no threads, reads no clock and does no I/O. */
@NullMarked
package io.tidemark.table;

import org.jspecify.annotations.NullMarked;
