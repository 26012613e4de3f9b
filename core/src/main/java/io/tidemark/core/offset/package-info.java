/**
 * The in-memory offset table, its keys and name rules, and its frozen views. Starts no threads, reads no clock, does no
 * I/O and uses no other Tidemark package.
 */
@NullMarked
package io.tidemark.core.offset;

import org.jspecify.annotations.NullMarked;
