package io.tidemark.server.handler.broker;

import io.tidemark.raft.OffsetStore;

/** The values of the response field {@code pauseMillis}. At a small site they are 0, which leaves the field out. */
final class Pauses {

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
