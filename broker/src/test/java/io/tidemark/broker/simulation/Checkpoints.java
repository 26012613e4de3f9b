package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.Map;

/** Derives from the events which messages Tidemark's offsets may depend on. */
final class Checkpoints {
    private final World world;

    /** For each term of a master that may have written last, the longest log that its checkpoint can name. */
    private final Map<Duty, Message> lastMessages = new HashMap<>();

    /** Whether Tidemark's checkpoint must name at least one message. */
    private boolean hasMessage;

    /** When a master last could publish a checkpoint without any message. */
    private long emptyLogMillis;

    Checkpoints(World world) {
        this.world = world;
    }

    boolean hasMessage() {
        return hasMessage;
    }

    /** Whether a log has every checkpoint that Tidemark may have. */
    boolean areIn(Store store) {
        return lastMessages.values().stream().allMatch(store::has);
    }

    /** Records that a master may publish a checkpoint now. */
    void mayPublish(SimulatedBroker master) {
        int length = master.store.readable;
        if (world.replicas.keepUpWith(master) && world.millis - master.duty.steadyMillis > Protection.SEND_MILLIS) {
            length = (int) world.replicas.replicatedEnd(master);
        }
        Message last = master.store.lastOf(length);
        if (last == null) {
            mayBeEmpty();
        } else {
            lastMessages.merge(master.duty, last, (old, next) -> old.index() < next.index() ? next : old);
        }
    }

    private void mayBeEmpty() {
        hasMessage = false;
        emptyLogMillis = world.millis;
    }

    /** Records that a master must have replaced the checkpoints of all other masters. */
    void merged(SimulatedBroker master) {
        lastMessages.clear();
        mayPublish(master);
    }

    /** Records that a master must have published all that it had at this time. */
    void published(long millis) {
        hasMessage |= emptyLogMillis + Protection.MARK_MILLIS <= millis;
    }

    void stored(Move move) {
        hasMessage |= move.passed() != null;
    }

    /** Records that a broker has ended. In full mode, it has published no checkpoint that its own disk lacks, unless a slave stood in. */
    void ended(SimulatedBroker broker) {
        Message last = lastMessages.get(broker.duty);
        if (broker.duty.merged && !broker.observes && !world.setup.electsSlaves() && !broker.store.has(last)) {
            lastMessages.compute(broker.duty, (duty, lost) -> broker.store.last());
        }
    }

    /** Records a topic's deletion. An admin's change that is written ahead of it can have no checkpoint. */
    void deletingTopic(SimulatedBroker master) {
        if (master.duty.unsent.stream().anyMatch(unsent -> unsent.move().rewinds())) {
            mayBeEmpty();
        }
    }
}
