package io.tidemark.table.snapshot;

import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;

/**
 * A snapshot that was loaded and verified.
 *
 * @param table the loaded table, at the snapshot's log index
 * @param origin the cluster and node that wrote the snapshot
 * @param summary the table's summary at load time, computed from its positions and verified against the file
 */
public record LoadedSnapshot(OffsetTable table, SnapshotOrigin origin, TableSummary summary) {}
