package io.tidemark.broker.simulation;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The moves that a slave had to know when it ended. The next process on its store must know them too, without asking Tidemark.
 *
 * @param logEnd the end of the log that the moves may depend on
 * @param file the saved table, which must still be the same at the next start
 */
record SavedStandby(
        Map<Position, Move> known,
        @Nullable Message logEnd,
        @Nullable Tables file) {

    /** Records that a broker has ended. A master that has never reached Tidemark leaves what it had as a slave. */
    static void ended(SimulatedBroker broker) {
        if (broker.isSlave()) {
            record(broker);
        } else if (broker.plugin == null || broker.duty.mayHaveWritten) {
            broker.store.standby = null;
        }
    }

    /** Records that a broker's term as a slave ends. */
    static void record(SimulatedBroker broker) {
        Duty duty = broker.duty;
        broker.store.standby = broker.plugin != null
                ? new SavedStandby(Map.copyOf(duty.known), duty.standbyLogEnd, broker.store.file)
                : null;
    }

    /** Gives a broker that has just started the moves that its store has kept, as far as its saved table is related to them. */
    static void started(World world, SimulatedBroker broker) {
        Protection protection = world.oracle.protection;
        Store store = broker.store;
        SavedStandby saved = store.standby;
        Ancestry ancestry = broker.tables.ancestry;
        if (saved == null
                || store.file == null
                || !store.file.equals(saved.file)
                || store.file.savedAfterLoss
                || !store.has(saved.logEnd)
                || ancestry.era != protection.era
                || ancestry.relatedAt < protection.doubts.declinedAt) {
            return;
        }
        broker.duty.standbyLogEnd = saved.logEnd;
        saved.known.forEach((position, move) -> {
            if (protection.doubts.of(broker, position) == null) {
                broker.duty.known.put(position, move);
            }
        });
    }
}
