package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.start.Trouble;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The time on which a majority of the members' clocks agree. Entries and guards use it, so that one wrong clock neither misdates the
 * history nor makes a broker or group seem idle. Thread-safe.
 */
public final class ClusterClock {
    /** A clock that is this close to the others' is used as it is. */
    private static final long TOLERANCE_MILLIS = 2_000;

    /** A slower response does not show when the member read its clock. */
    private static final long ROUND_TRIP_MILLIS_MAX = 500;

    private final LongSupplier wallMillis;
    private final LongSupplier monotonicMillis;

    /** By how much each other member's clock leads this node's monotonic one. A member that is down still counts. Guarded by this. */
    private final Map<PeerId, Long> leads = new HashMap<>();

    private volatile long[] sortedLeads = {};

    ClusterClock(LongSupplier wallMillis, LongSupplier monotonicMillis) {
        this.wallMillis = wallMillis;
        this.monotonicMillis = monotonicMillis;
    }

    /** @param clockMillis what the member's clock showed */
    synchronized void heard(PeerId member, long clockMillis, long askedMillis, List<PeerId> members) {
        long roundTrip = monotonicMillis.getAsLong() - askedMillis;
        if (roundTrip <= ROUND_TRIP_MILLIS_MAX) {
            leads.put(member, clockMillis - askedMillis - roundTrip / 2);
        }
        leads.keySet().retainAll(members);
        sortedLeads =
                leads.values().stream().mapToLong(Long::longValue).sorted().toArray();
    }

    /** Returns the time in milliseconds since the epoch. */
    public long nowMillis() {
        long own = wallMillis.getAsLong();
        long[] others = sortedLeads;
        return others.length < 2 ? own : own - error(own, others);
    }

    /** Returns how far a time is ahead of the median of all clocks, or of the only other one; 0 within the tolerance. */
    private long error(long own, long[] others) {
        long lead = own - monotonicMillis.getAsLong();
        long lowest = others[Math.max(0, others.length / 2 - 1)];
        long highest = others[Math.min(others.length - 1, (others.length + 1) / 2)];
        long error = lead - Math.max(lowest, Math.min(highest, lead));
        return Math.abs(error) > TOLERANCE_MILLIS ? error : 0;
    }

    /** Returns a warning if this node's clock differs from the others'. */
    public Optional<Trouble> warning() {
        long[] others = sortedLeads;
        long error = others.length == 0 ? 0 : error(wallMillis.getAsLong(), others);
        return error == 0 ? Optional.empty() : Optional.of(new Trouble.WrongClock(error, others.length > 1));
    }
}
