package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.DelayLevels;
import java.util.List;
import java.util.Map;

/** One process's delivery of delayed messages, with one level. Its stock twin delivers into the same log. */
final class SimulatedDelayLevels implements DelayLevels {
    static final int DELAY_MILLIS = 1_000;

    /** The topic of the delivered copies. No group reads it. */
    static final String COPIES = "delivered";

    private static final int FIRST_DELAY_MILLIS = 1_000;

    /** As long as the plug-in may delay a query. */
    private static final int HELD_MILLIS_MAX = 2_200;

    private static final int LEVEL = 1;

    Delays table;

    private final World world;
    private final Store store;

    /** Whether a slave acts as master. It has no other broker to deliver to. */
    private boolean acting;

    private boolean started;
    private boolean polled;
    private boolean held;
    private boolean begun;
    private long startMillis;
    private long heldMillis;

    /** The length of the log when no message was left to deliver, or -1. */
    private int idleAt;

    SimulatedDelayLevels(World world, Store store) {
        this.world = world;
        this.store = store;
        this.table = store.loadDelays().clampedTo(queue().size());
    }

    private List<Message> queue() {
        return store.queue(TOPIC, LEVEL - 1, Long.MAX_VALUE);
    }

    boolean isHeld() {
        return held;
    }

    void start(boolean asActingMaster) {
        if (!started || acting) {
            table = store.loadDelays().clampedTo(queue().size());
            acting = asActingMaster;
            started = true;
            polled = false;
            heldMillis = 0;
            begun = false;
            startMillis = world.millis;
            world.oracle.delays.loaded(store, queue(), table);
        }
    }

    void stop() {
        if (started) {
            started = false;
            held = false;
            save();
        }
    }

    void save() {
        store.saveDelays(table);
    }

    /** Delivers the messages that are due. */
    void run(SimulatedBroker broker) {
        long age = world.millis - startMillis;
        heldMillis = held ? heldMillis + World.SLICE_MILLIS : 0;
        if (heldMillis > HELD_MILLIS_MAX) {
            throw new Violation(
                    Violation.Kind.UNAVAILABLE,
                    "the delivery of delayed messages has waited for " + heldMillis + " ms");
        }
        if (!started || held || acting || age < FIRST_DELAY_MILLIS || (begun && store.readable == idleAt)) {
            return;
        }
        List<Message> queue = queue();
        table = world.oracle.delays.deliver(broker, queue, table, !begun, COPIES);
        begun = true;
        idleAt = table.own() == queue.size() ? store.readable : -1;
    }

    @Override
    public Map<Integer, Long> offsets() {
        return started ? Map.of(LEVEL, table.own()) : Map.of();
    }

    @Override
    public boolean pollStart() {
        boolean first = started && !polled;
        polled = started;
        return first;
    }

    @Override
    public boolean hold() {
        held = !begun;
        return held;
    }

    @Override
    public void release(Map<Integer, Long> offsets) {
        long offset = offsets.getOrDefault(LEVEL, 0L);
        if (held && offset > table.own()) {
            table = new Delays(offset, table.twin(), table.putBack(), store.last());
        }
        held = false;
    }
}
