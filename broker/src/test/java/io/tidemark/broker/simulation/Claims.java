package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Derives from the events which brokers may hold the claim, and for how long a new master may have to wait for it. */
final class Claims {
    static final int EXPIRY_MILLIS = 2_500;

    /** How long a new master watches a holder that has been silent for long. */
    private static final int WATCH_MILLIS = 1_600;

    private record Holder(String address, boolean acting) {
        static Holder of(SimulatedBroker broker) {
            return new Holder(broker.address(), !broker.isMaster());
        }
    }

    private final World world;

    /** For each address that may hold the claim, when its broker last could write. */
    private final Map<Holder, Long> holders = new HashMap<>();

    Claims(World world) {
        this.world = world;
    }

    /** Gives a new master without an epoch the time to wait for the other holders. */
    void await(SimulatedBroker master) {
        Duty duty = master.duty;
        holders.forEach((holder, millis) -> {
            // A master takes the claim from an acting master at once.
            if (!holder.address.equals(master.address()) && !(holder.acting && master.isMaster())) {
                duty.claimMillis =
                        Math.max(duty.claimMillis, Math.max(millis + EXPIRY_MILLIS, world.millis + WATCH_MILLIS));
            }
        });
        duty.delay = duty.claimMillis > world.millis + WATCH_MILLIS ? Exemption.CLAIM_NOT_EXPIRED : null;
    }

    /** Records that a master may write in this slice. */
    void mayHold(SimulatedBroker master) {
        holders.put(Holder.of(master), world.millis);
    }

    boolean mayHaveJustWritten(SimulatedBroker master) {
        return Objects.equals(holders.get(Holder.of(master)), world.millis);
    }

    void mustHold(SimulatedBroker master) {
        holders.keySet().retainAll(Set.of(Holder.of(master)));
    }

    /** Records that Tidemark's data was replaced, so that any address may hold the claim. */
    void replaced() {
        holders.put(new Holder("unknown", false), world.millis);
    }
}
