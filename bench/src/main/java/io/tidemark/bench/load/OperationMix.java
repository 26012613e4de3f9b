package io.tidemark.bench.load;

/**
 * The percentages of request kinds. The rest are single commits.
 *
 * @param queriesPercent queries of one position
 * @param batchesPercent commits of several positions
 */
record OperationMix(int queriesPercent, int batchesPercent) {

    static final int ALL = 100;

    OperationMix {
        if (queriesPercent < 0 || batchesPercent < 0 || queriesPercent + batchesPercent > ALL) {
            throw new IllegalArgumentException("queries=%d batches=%d, expected at least 0 each and at most %d together"
                    .formatted(queriesPercent, batchesPercent, ALL));
        }
    }

    /** The kind of a request that drew this number. */
    RequestKind kindOf(int percentile) {
        if (percentile < queriesPercent) {
            return RequestKind.QUERY;
        }
        return percentile < queriesPercent + batchesPercent ? RequestKind.BATCH : RequestKind.COMMIT;
    }
}
