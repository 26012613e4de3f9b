package io.tidemark.client;

import java.util.List;
import java.util.Optional;

/**
 * The result of reading several positions at one revision.
 *
 * @param offsets one entry per requested position, in request order; empty if the position does not exist or, in a
 *     stale read, if the node has not applied it yet
 * @param revision the revision at which the table was read
 * @param stale whether newer commits may have been acknowledged before the read, see {@link ReadOptions#stale}
 */
public record OffsetsAnswer(List<Optional<Long>> offsets, long revision, boolean stale) {

    public OffsetsAnswer {
        offsets = List.copyOf(offsets);
    }
}
