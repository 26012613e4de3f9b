package io.tidemark.server.handler.lag;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagOrder;
import io.tidemark.core.protocol.lag.LagPaging;
import io.tidemark.server.lag.LagStanding;
import io.tidemark.server.scan.ScanResponder;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Selects one page of groups or positions, which arrive in any order, and counts their statuses. Not thread-safe. */
final class LagPage<T> {
    private static final String SEPARATOR = ":";
    private static final int CURSOR_PARTS = 4;

    private final LagPaging paging;
    private final boolean knowsFailing;
    private final LosingItems losingItems;
    private final @Nullable Place after;
    private final Map<GroupStatus, Long> statuses = new EnumMap<>(GroupStatus.class);
    private final Comparator<Place> order;
    private final NavigableMap<Place, T> items;
    private long unknown;
    private long losing;
    private boolean more;

    /** An item's place in the order. Keys that the order ignores are 0. */
    private record Place(int severity, long lag, int queueId, String name) {
        static final Comparator<Place> ORDER = Comparator.comparingInt(Place::severity)
                .thenComparingLong(Place::lag)
                .reversed()
                .thenComparing(Place::name)
                .thenComparingInt(Place::queueId);

        String cursor() {
            boolean plain = severity == 0 && lag == 0 && queueId == 0;
            return plain ? name : severity + SEPARATOR + lag + SEPARATOR + queueId + SEPARATOR + name;
        }

        static Place of(String cursor) {
            String[] parts = cursor.split(SEPARATOR, CURSOR_PARTS);
            if (parts.length == 1) {
                return new Place(0, 0, 0, cursor);
            }
            if (parts.length < CURSOR_PARTS) {
                throw invalid(cursor);
            }
            try {
                return new Place(
                        Integer.parseInt(parts[0]), Long.parseLong(parts[1]), Integer.parseInt(parts[2]), parts[3]);
            } catch (NumberFormatException e) {
                throw invalid(cursor);
            }
        }

        private static InvalidFieldException invalid(String cursor) {
            return InvalidFieldException.bad(FieldName.AFTER, cursor, "the member 'next' of the previous page");
        }
    }

    /** @throws InvalidFieldException if the cursor or another field is malformed */
    LagPage(LagPaging paging, ExtFields fields) {
        this.losingItems = LosingItems.from(fields);
        this.order = fields.flag(FieldName.REVERSE) ? Place.ORDER.reversed() : Place.ORDER;
        this.items = new TreeMap<>(order);
        this.paging = paging;
        this.knowsFailing = fields.flag(FieldName.KNOWS_FAILING);
        this.after = paging.after().isEmpty() ? null : Place.of(paging.after());
    }

    /** @param name a group's name or a row's key */
    void offer(LagStanding actual, long lag, String name, int queueId, T item) {
        LagStanding standing = new LagStanding(shown(actual.status()), actual.unknown(), actual.losing());
        if (losingItems.setsApart(standing)) {
            losing++;
        } else if (standing.hasStatus()) {
            statuses.merge(standing.status(), 1L, Long::sum);
        }
        unknown += standing.unknown() ? 1 : 0;
        Place place = new Place(
                paging.sort() == LagOrder.WORST ? standing.severity() : 0,
                paging.sort() == LagOrder.NAME ? 0 : lag,
                queueId,
                name);
        if (!admits(standing)
                || (after != null && order.compare(place, after) <= 0)
                || (more && order.compare(place, items.lastKey()) > 0)) {
            return;
        }
        items.put(place, item);
        if (items.size() > paging.max()) {
            more = true;
            items.pollLastEntry();
        }
    }

    /** Whether an item passes the status filter. */
    boolean admits(LagStanding standing) {
        if (losingItems.setsApart(standing)) {
            return paging.status() == null && !paging.unknown();
        } else if (losingItems == LosingItems.ONLY) {
            return false;
        }
        return paging.unknown()
                ? standing.unknown()
                : paging.status() == null || (paging.status() == standing.status() && standing.hasStatus());
    }

    /** Returns the number of items whose status is unknown. */
    /** A Java client of 0.8.0 could not decode a response with the status {@code FAILING}. */
    GroupStatus shown(GroupStatus status) {
        return status == GroupStatus.FAILING && !knowsFailing ? GroupStatus.LAGGING : status;
    }

    long unknown() {
        return unknown;
    }

    /** Returns the page's items, in order. */
    List<T> items() {
        return List.copyOf(items.values());
    }

    Map<GroupStatus, Long> statuses() {
        return statuses;
    }

    /** Returns the cursor of the next page, or "" if there is none. */
    String next() {
        return more ? items.lastKey().cursor() : "";
    }

    void respond(ScanResponder responder, long revision, byte[] body) {
        ExtFields fields = new PageResponseHeader(revision, responder.stale(), more).toFields();
        responder.succeed(losing == 0 ? fields : fields.with(FieldName.LOSING, Long.toString(losing)), body);
    }
}
