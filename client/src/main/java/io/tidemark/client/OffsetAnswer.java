package io.tidemark.client;

import java.util.Optional;

/**
 * The result of reading one position.
 *
 * @param offset the next message to read; empty if the position does not exist or, in a stale read, if the node has not
 *     applied it yet
 * @param revision the revision at which the table was read
 * @param stale whether newer commits may have been acknowledged before the read, see {@link ReadOptions#stale}
 */
public record OffsetAnswer(Optional<Long> offset, long revision, boolean stale) {}
