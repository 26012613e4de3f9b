package io.tidemark.client;

import io.tidemark.core.offset.Position;
import java.util.List;

/** Commits that are sent in one frame, and so applied in one log entry. No two of them share a position. */
record CommitFrame(List<QueuedCommit> commits) {

    List<Position> positions() {
        return commits.stream()
                .flatMap(commit -> commit.offsets().entrySet().stream())
                .map(offset -> new Position(offset.getKey(), offset.getValue()))
                .toList();
    }
}
