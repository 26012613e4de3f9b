package io.tidemark.history;

import io.tidemark.core.offset.PositionKey;

/**
 * An offset that a position had.
 *
 * @param revision a revision at which the position had this offset
 * @param timeMillis since when the position is known to have had this offset, possibly rounded down to a second; 0 if
 *     it was set before the cluster reached format level 4
 */
public record KnownOffset(PositionKey key, long offset, long revision, long timeMillis) {}
