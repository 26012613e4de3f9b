package io.tidemark.history.store;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.HistorySample;
import io.tidemark.history.KnownOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Reads a page of samples; see {@link io.tidemark.history.OffsetHistory#samples}. */
final class SampleRead {

    private SampleRead() {}

    /** Reads a page; {@code isFilling} is as for {@link HistoryView#covers}. */
    static HistoryPage<HistorySample> page(
            HistoryView view,
            HistoryRange range,
            long stepMillis,
            @Nullable PageCursor cursor,
            int max,
            boolean isFilling)
            throws RocksDBException {
        long periodMillis = SampleLevel.ofStep(stepMillis).periodMillis;
        List<StoredSample> samples = distinct(view.samples, periodMillis);
        PageBudget budget = new PageBudget(max);
        List<HistorySample> found = new ArrayList<>();
        for (int i = samples.size() - 1; i >= 0 && !budget.hasEnded(); i--) {
            StoredSample sample = samples.get(i);
            if (sample.timeMillis() < range.sinceMillis()) {
                break;
            }
            if (sample.timeMillis() > range.untilMillis()
                    || (cursor != null && sample.index() > cursor.at().index())) {
                continue;
            }
            long firstSecond = i == 0 ? 0 : firstSecondAfter(samples.get(i - 1));
            Slot first = PageCursor.firstSlot(cursor, sample.index());
            List<KnownOffset> offsets = new ArrayList<>();
            view.sampleRows(sample, HistoryKeys.names(range.group(), range.topic()), first.name(), (name, value) -> {
                String row = HistoryKeys.rowOfName(name);
                return SampleFile.decode(value, sample, (queueId, offset, moved) -> {
                    Slot slot = new Slot(name, queueId);
                    if (moved >= firstSecond && slot.compareTo(first) >= 0 && budget.take(sample.at(), slot)) {
                        offsets.add(
                                new KnownOffset(new PositionKey(row, queueId), offset, sample.index(), moved * 1_000));
                    }
                    return !budget.hasEnded();
                });
            });
            if (!offsets.isEmpty()) {
                found.add(new HistorySample(sample.index(), sample.timeMillis(), offsets));
            }
        }
        return view.page(view.covers(range, isFilling), found, budget.next());
    }

    /** Returns the samples with at least this period. Of several samples of one state, keeps the most complete one. */
    private static List<StoredSample> distinct(List<StoredSample> samples, long periodMillis) {
        Map<Long, StoredSample> byIndex = new TreeMap<>();
        for (StoredSample sample : samples) {
            if (sample.level().periodMillis >= periodMillis) {
                byIndex.merge(
                        sample.index(),
                        sample,
                        (one, other) -> other.level().periodMillis >= one.level().periodMillis ? other : one);
            }
        }
        return List.copyOf(byIndex.values());
    }

    /** Returns the earliest moved time of a change after a sample. Only a base sample is taken within a second. */
    private static long firstSecondAfter(StoredSample sample) {
        return sample.timeMillis() / 1_000 + (sample.level() == SampleLevel.BASE ? 0 : 1);
    }
}
