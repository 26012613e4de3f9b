package io.tidemark.history.store;

import java.util.Comparator;

/**
 * A sample in the database.
 *
 * @param at the state of the table that was sampled
 * @param bytes the size of its file
 */
record StoredSample(Mark at, SampleLevel level, long bytes) {

    static final Comparator<StoredSample> ORDER =
            Comparator.comparingLong(StoredSample::index).thenComparing(StoredSample::level);

    /** Describes the sample that ends with this key. */
    static StoredSample ofEnd(byte[] key, long bytes) {
        return new StoredSample(
                new Mark(HistoryKeys.sampleIndex(key), HistoryKeys.lastNumber(key)),
                HistoryKeys.sampleLevel(key),
                bytes);
    }

    long index() {
        return at.index();
    }

    long timeMillis() {
        return at.timeMillis();
    }

    byte[] prefix() {
        return HistoryKeys.sample(at.index(), level);
    }
}
