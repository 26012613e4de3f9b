package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import java.time.Instant;
import java.util.Optional;

/**
 * One position of a group.
 *
 * @param offset the next message to read
 * @param held whether the position was reset and no consumer has read it since, see {@link HeldException}
 * @param lastMove when an offset of this topic and group last changed, to the second; empty if that was before the
 *     queried node loaded its table
 * @param lastCommit when an offset of this topic and group was last committed or reset, even to the same value; empty
 *     like {@code lastMove}
 */
public record GroupPosition(
        PositionKey key, long offset, boolean held, Optional<Instant> lastMove, Optional<Instant> lastCommit) {}
