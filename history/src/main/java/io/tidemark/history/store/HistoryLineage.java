package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;

/**
 * The cluster whose history a store holds, and the cluster whose log it continues. After a restore, the old and the
 * new cluster use the same indexes for different entries, so their histories must not be mixed.
 *
 * @param origin the id of the cluster that a restore or recovery took the offsets from; "" if there is none or it is
 *     unknown
 * @param inheritedIndex the last index that the cluster inherited
 */
record HistoryLineage(String clusterId, String origin, long inheritedIndex) {

    static HistoryLineage read(ByteReader in) {
        return new HistoryLineage(in.text(), in.text(), in.varint());
    }

    void write(ByteWriter out) {
        out.text(clusterId).text(origin).varint(inheritedIndex);
    }

    /** Returns the last index up to which another cluster's history is this cluster's too, or -1. */
    long sharedIndex(String otherId) {
        if (otherId.equals(clusterId)) {
            return Long.MAX_VALUE;
        }
        return otherId.equals(origin) ? inheritedIndex : -1;
    }
}
