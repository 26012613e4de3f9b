package io.tidemark.history.store;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Deletes history by age and by size. Runs on the writer's thread. Any sample can be deleted without making an as-of
 * read unsafe. Events are deleted only together with all older history.
 */
final class Retention {

    private static final long MINUTE_SAMPLES_MILLIS = Duration.ofHours(2).toMillis();
    private static final long TEN_MINUTE_SAMPLES_MILLIS = Duration.ofDays(1).toMillis();

    private Retention() {}

    /** Whether a sample was the base of a gap that has been filled. */
    static boolean isObsoleteBase(StoredSample sample, RecordedSpans coverage) {
        return sample.level() == SampleLevel.BASE && coverage.has(span -> span.hasEntry(sample.index()));
    }

    /** Thins old samples, and deletes the history before the last sample of all positions that has expired. */
    static void expire(HistoryStore store, long nowMillis, Duration retention) throws RocksDBException {
        RecordedSpans coverage = store.coverage();
        store.deleteSamples(sample -> sample.index() < coverage.floor().index()
                || isObsoleteBase(sample, coverage)
                || (sample.level() == SampleLevel.MINUTE && sample.timeMillis() < nowMillis - MINUTE_SAMPLES_MILLIS)
                || (sample.level() == SampleLevel.TEN_MINUTES
                        && sample.timeMillis() < nowMillis - TEN_MINUTE_SAMPLES_MILLIS));
        // Not at a base sample: the history before it may still be copied from another node.
        Optional<StoredSample> expired = store.samples().stream()
                .filter(sample ->
                        sample.level() == SampleLevel.FULL && sample.timeMillis() <= nowMillis - retention.toMillis())
                .reduce((older, newer) -> newer);
        if (expired.isPresent() && expired.get().index() > coverage.floor().index()) {
            store.deleteBefore(expired.get().at());
        }
    }

    /** Deletes history until the store fits. Returns whether it was too large. */
    static boolean shrink(HistoryStore store, long bytesMax) throws RocksDBException {
        boolean tooLarge = store.bytes() > bytesMax;
        boolean deleted = true;
        while (deleted && store.bytes() > bytesMax) {
            deleted = (store.database().eventBytes() > bytesMax / 2 && deleteOldestEvents(store))
                    || deleteOldestSamples(store, bytesMax);
        }
        return tooLarge;
    }

    /** Deletes the history of the oldest half of the log range that has events. Returns false if there is no event. */
    private static boolean deleteOldestEvents(HistoryStore store) throws RocksDBException {
        Mark floor;
        try (RocksIterator records = store.database().events()) {
            records.seek(HistoryKeys.event(0));
            if (!isAtEvent(records)) {
                return false;
            }
            long oldest = HistoryKeys.eventIndex(records.key());
            records.seekForPrev(HistoryKeys.event(Long.MAX_VALUE));
            long newest = isAtEvent(records) ? HistoryKeys.eventIndex(records.key()) : oldest;
            records.seek(HistoryKeys.event(oldest + (newest - oldest) / 2));
            if (!isAtEvent(records)) {
                return false;
            }
            long index = HistoryKeys.eventIndex(records.key());
            // Rows without a header are the rest of a deletion that a crash interrupted.
            floor = records.key().length == HistoryKeys.PREFIX_BYTES
                    ? StoredEvent.decode(index, records.value()).at()
                    : store.coverage().floor().later(new Mark(index, 0));
        }
        store.deleteBefore(floor);
        store.database().compactEvents();
        return true;
    }

    private static boolean isAtEvent(RocksIterator records) throws RocksDBException {
        records.status();
        return records.isValid() && HistoryKeys.isOfEvent(records.key());
    }

    /** Thins the recent history if it takes half of the space, and otherwise shortens the history. */
    private static boolean deleteOldestSamples(HistoryStore store, long bytesMax) throws RocksDBException {
        List<StoredSample> samples = store.samples();
        long fineBytes = samples.stream()
                .filter(sample -> sample.level().periodMillis < SampleLevel.HOUR.periodMillis)
                .mapToLong(StoredSample::bytes)
                .sum();
        Optional<StoredSample> nextStart = samples.stream()
                .filter(sample -> sample.level().hasAllPositions()
                        && sample.index() > samples.get(0).index())
                .findFirst();
        if (nextStart.isPresent() && fineBytes <= bytesMax / 2) {
            store.deleteBefore(nextStart.get().at());
            return true;
        }
        Optional<StoredSample> finest = samples.stream()
                .min(Comparator.comparingLong((StoredSample sample) -> sample.level().periodMillis)
                        .thenComparing(StoredSample.ORDER));
        if (finest.isPresent()) {
            store.deleteSamples(finest.get()::equals);
        }
        return finest.isPresent();
    }
}
