package io.tidemark.server.handler.broker;

import io.tidemark.raft.OffsetStore;

/** The values of the response field {@code pauseMillis}. At a small site they are 0, which leaves the field out. */
final class Pauses {
    /*
     * A node computes a pause of 0.5 ms for each broker that has written in the last 10 s, up to 200 ms. While the oldest write in flight
     * has waited for more than 150 ms, the pause doubles each second, up to three times that value; above 500 ms, up to 30 times and at
     * most 3 s. It falls again as quickly. If the pause exceeds 25 ms, responses have the field pauseMillis:
     *
     * - a successful write: The pause: the shortest time from the start of this write to the next one with mayWait.
     * - BUSY for a write with mayWait: The time after which to send it again. The write came within three quarters of a pause of the
     *   broker's last one, and either the oldest write has waited for more than 500 ms or the pause exceeds 1 s.
     * - FOLLOW_BROKER: The time until the next request: at most five pauses, and at most 1 s. It ends at the same moment for all of the
     *   node's slaves, so that they share a ReadIndex.
     *
     * The plug-in pauses for at most 1 s at a time, and never for a synchronous commit. A slave that was asked to pause waits for the
     * whole request timeout before it leaves a silent node.
     */

    /** The pause that a master makes by itself. */
    private static final long OWN_MILLIS = 25;

    /** A slave can read several writes at once, because a promotion loads the last ones from Tidemark. */
    private static final int WRITES_PER_READ = 5;

    private static final long SLAVE_MILLIS_MAX = 1_000;

    private Pauses() {}

    static long ofMaster(OffsetStore store) {
        long millis = store.brokerPause().toMillis();
        return millis > OWN_MILLIS ? millis : 0;
    }

    /** Returns the time until the next multiple of the slaves' period, so that their requests share a ReadIndex. */
    static long ofSlave(long masterMillis, long nowMillis) {
        long period = Math.min(SLAVE_MILLIS_MAX, WRITES_PER_READ * masterMillis);
        return period == 0 ? 0 : period - Math.floorMod(nowMillis, period);
    }
}
