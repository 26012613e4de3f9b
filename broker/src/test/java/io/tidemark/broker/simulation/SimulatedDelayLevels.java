package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.DelayLevels;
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
    private boolean canAttach;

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
        if (!started) {
            table = store.loadDelays().clampedTo(queue().size());
            acting = asActingMaster;
            started = true;
            polled = false;
            begun = false;
            startMillis = world.millis;
            canAttach = world.isClaimFreeFor(store);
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
    void run() {
        long age = world.millis - startMillis;
        if (held && age > HELD_MILLIS_MAX) {
            throw new Oracle.Violation("the delivery of delayed messages has waited for " + age + " ms");
        }
        if (!started || held || acting || age < FIRST_DELAY_MILLIS || (begun && store.readable == idleAt)) {
            return;
        }
        List<Message> queue = queue();
        if (!begun) {
            begun = true;
            world.trace(() ->
                    "delivery starts at %d, its twin at %d, of %d".formatted(table.own(), table.twin(), queue.size()));
            world.delayOracle.check(store, queue, table, canAttach);
            world.delayOracle.followed(table.putBack());
        }
        int next = (int) table.own();
        for (; next < queue.size() && world.delayOracle.isDue(queue.get(next), world.millis); next++) {
            world.delayOracle.delivered(queue.get(next), world.append(store, COPIES, 0), world.millis);
        }
        table = new Delays(next, Math.max(next, table.twin()), 0);
        idleAt = next == queue.size() ? store.readable : -1;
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
        if (held) {
            table = new Delays(Math.max(table.own(), offsets.getOrDefault(LEVEL, 0L)), table.twin(), table.putBack());
            held = false;
            world.delayOracle.check(store, queue(), table, canAttach);
            // Luck: the twin gets as far within a second, and stays behind only if it fails before.
            table = new Delays(table.own(), Math.max(table.own(), table.twin()), table.putBack());
        }
    }
}
