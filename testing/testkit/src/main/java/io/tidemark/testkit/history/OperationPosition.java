package io.tidemark.testkit.history;

import io.tidemark.core.offset.PositionKey;
import java.util.OptionalLong;

/**
 * One position of an operation.
 *
 * @param offset the offset that a commit sent or a query returned, even an invalid one such as -1; empty if the position did
 *     not exist, or if the query failed
 */
public record OperationPosition(PositionKey key, OptionalLong offset) {

    @Override
    public String toString() {
        return key.row() + "/" + key.queueId() + "=" + (offset.isPresent() ? offset.getAsLong() : "nothing");
    }
}
