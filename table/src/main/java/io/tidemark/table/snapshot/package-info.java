/** Reads and writes {@code consumerOffset.json}, which is both the Raft snapshot and a file that a RocketMQ broker can
 * load. The layout is described in docs/reference/snapshot-format.md. */
@NullMarked
package io.tidemark.table.snapshot;

import org.jspecify.annotations.NullMarked;
