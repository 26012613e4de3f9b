package io.tidemark.server.http;

import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.PositionList;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes how fast offsets move in the groups that are being polled, by comparing each page of positions with an
 * earlier sample of the same page. Consumers commit every five seconds, so a shorter interval would be meaningless.
 * Thread-safe.
 */
final class OffsetRates {

    /** Minimum age of the sample that a page is compared with. Under regular polling it is at most twice as old. */
    static final Duration BETWEEN = Duration.ofSeconds(10);

    /** Age at which a sample is discarded, because a mean over that time says little about the current rate. */
    static final Duration FORGOTTEN = Duration.ofSeconds(60);

    /** Bounds memory: a position takes 24 bytes per sample, and two samples are kept per page. */
    static final int POSITIONS_MAX = 262_144;

    private static final int PAGE_POSITIONS = 40;

    private final LongSupplier nanoClock;

    /** Samples by request, least recently used first; guarded by this. */
    private final LinkedHashMap<HttpRequest, Pages> looked = new LinkedHashMap<>(16, 0.75f, true);

    /** Guarded by this. */
    private int positions;

    OffsetRates(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** One sample of a page. */
    private record Page(long nanos, long revision, GroupOffsetsBody body) {

        /** Returns the size in positions, with an allowance for the names and the page itself. */
        int size() {
            return PAGE_POSITIONS + body.positions().size();
        }
    }

    /**
     * The two samples that are kept for a page.
     *
     * @param compared the baseline for rates
     * @param next replaces the baseline once it is old enough
     */
    private record Pages(Page compared, Page next) {

        int size() {
            return compared.size() + next.size();
        }
    }

    /**
     * Returns the change per second of each offset on a page.
     *
     * @param request the request that produced the page
     * @return one rate per position, negative if it moves backwards; null if there is no usable earlier sample or the
     *     position is new
     */
    synchronized @Nullable Double[] look(HttpRequest request, long revision, GroupOffsetsBody body) {
        Page page = new Page(nanoClock.getAsLong(), revision, body);
        Pages before = looked.get(request);
        if (before == null || isOver(before.next, page, FORGOTTEN) || before.next.revision > revision) {
            keep(request, new Pages(page, page));
            return new Double[body.positions().size()];
        }
        boolean nextIsDue = isOver(before.next, page, BETWEEN);
        Page compared = nextIsDue ? before.next : before.compared;
        if (nextIsDue) {
            keep(request, new Pages(compared, page));
        }
        return isOver(compared, page, BETWEEN)
                ? rates(compared, page)
                : new Double[body.positions().size()];
    }

    private static boolean isOver(Page earlier, Page later, Duration time) {
        return later.nanos - earlier.nanos >= time.toNanos();
    }

    private void keep(HttpRequest request, Pages pages) {
        Pages replaced = looked.put(request, pages);
        positions += pages.size() - (replaced == null ? 0 : replaced.size());
        var eldest = looked.entrySet().iterator();
        while (positions > POSITIONS_MAX && eldest.hasNext()) {
            positions -= eldest.next().getValue().size();
            eldest.remove();
        }
    }

    private static @Nullable Double[] rates(Page earlier, Page later) {
        Map<Place, Long> offsets = new HashMap<>();
        for (int i = 0; i < earlier.body.positions().size(); i++) {
            offsets.put(Place.of(earlier.body.positions(), i), earlier.body.offset(i));
        }
        double seconds = (later.nanos - earlier.nanos) / 1e9;
        @Nullable Double[] rates = new Double[later.body.positions().size()];
        for (int i = 0; i < rates.length; i++) {
            Long before = offsets.get(Place.of(later.body.positions(), i));
            if (before != null) {
                rates[i] = Math.round((later.body.offset(i) - before) / seconds * 10) / 10.0;
            }
        }
        return rates;
    }

    /** One of a group's positions. */
    private record Place(String broker, String topic, int queueId) {

        static Place of(PositionList positions, int i) {
            int row = positions.rowOf(i);
            return new Place(positions.broker(row), positions.topic(row), positions.queueId(i));
        }
    }
}
