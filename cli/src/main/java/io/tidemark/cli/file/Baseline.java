package io.tidemark.cli.file;

import io.tidemark.core.offset.Position;
import java.time.Instant;

/**
 * What a file shows about its positions as Tidemark wrote them. Consumers move on after an export, so only the file can
 * tell an edited offset from an outdated one.
 */
public sealed interface Baseline
        permits Baseline.None, Baseline.NoEdit, Baseline.OneEdit, Baseline.UnknownEdits, ExportChecks {

    /** Returns whether the position is known to be as this cluster's export wrote it. */
    default boolean isUntouched(String clusterId, Position position) {
        return false;
    }

    /** A file that shows nothing: every position is meant. */
    record None() implements Baseline {}

    /** A cluster's snapshot in which no offset was edited, although it is an export, or the operator has called it edited. */
    record NoEdit(String clusterId) implements Baseline {
        @Override
        public boolean isUntouched(String otherId, Position position) {
            return clusterId.equals(otherId);
        }
    }

    /** A cluster's snapshot in which exactly one offset was edited. */
    record OneEdit(String clusterId, Position edited) implements Baseline {
        @Override
        public boolean isUntouched(String otherId, Position position) {
            return clusterId.equals(otherId) && !edited.equals(position);
        }
    }

    /** A cluster's snapshot that was edited in unknown places. */
    record UnknownEdits(String clusterId, Instant written) implements Baseline {}
}
