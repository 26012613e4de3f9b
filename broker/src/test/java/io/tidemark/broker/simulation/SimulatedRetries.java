package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.OwnService;
import java.util.List;

/**
 * One process's own service. Like POP's, it has its offset in the broker's table, and may begin as soon as the broker is master. It
 * writes a retry for each delayed message that is due, so it needs no events of its own. Its stock twin writes to the same log.
 */
final class SimulatedRetries implements OwnService {
    /** The topic of the retries. No group reads it. */
    static final String COPIES = "retried";

    /** As long as the plug-in may delay a query. */
    private static final int HELD_MILLIS_MAX = 2_200;

    private final World world;
    private final SimulatedBroker broker;
    private boolean holds;
    private boolean started;

    /** Whether a slave acts as master. It has no other broker to write to. */
    private boolean acting;

    private boolean held;
    private boolean begun;
    private long heldMillis;

    /** The length of the log when no message was left, or -1. */
    private int idleAt;

    SimulatedRetries(World world, SimulatedBroker broker) {
        this.world = world;
        this.broker = broker;
    }

    private List<Message> queue() {
        return broker.store.queue(Position.RETRIES);
    }

    void start(boolean asActingMaster) {
        if (!started || acting) {
            acting = asActingMaster;
            started = true;
            held = holds;
            heldMillis = 0;
            loaded();
        }
    }

    /** Reports that RocketMQ has given a master its table. */
    void loaded() {
        begun = false;
        broker.tables.retries = broker.tables.retries.clampedTo(queue().size());
        world.oracle.retries.loaded(broker.store, queue(), broker.tables.retries);
    }

    void stop() {
        started = false;
        held = false;
    }

    /** Writes the retries that are due. */
    void run() {
        heldMillis = held ? heldMillis + World.SLICE_MILLIS : 0;
        if (heldMillis > HELD_MILLIS_MAX) {
            throw new Violation(Violation.Kind.UNAVAILABLE, "the retries have waited for " + heldMillis + " ms");
        }
        if (!started || held || acting || (begun && broker.store.readable == idleAt)) {
            return;
        }
        List<Message> queue = queue();
        broker.tables.retries = world.oracle.retries.deliver(broker, queue, broker.tables.retries, !begun, COPIES);
        begun = true;
        idleAt = broker.tables.retries.own() == queue.size() ? broker.store.readable : -1;
    }

    @Override
    public String name() {
        return "pop0";
    }

    @Override
    public Cursor cursor() {
        boolean isEarly = world.setup.bug() == Setup.Bug.CURSOR_AHEAD_OF_WORK;
        return new Cursor(isEarly ? queue().size() : broker.tables.retries.own(), 0);
    }

    @Override
    public Cursor resumeAt(Cursor stored, long checkpoint) {
        return broker.log().contains(Position.RETRIES.topic(), 0, stored.first, checkpoint) ? stored : Cursor.START;
    }

    @Override
    public void advance(Cursor cursor) {
        Delays table = broker.tables.retries;
        if (cursor.first > table.own()) {
            broker.interfere("advances a service");
            broker.tables.retries = new Delays(cursor.first, table.twin(), table.putBack(), broker.store.last());
        }
    }

    @Override
    public void holdStarts() {
        broker.interfere("holds a service");
        holds = world.setup.bug() != Setup.Bug.SERVICE_NOT_HELD;
        held = holds && started && !begun;
    }

    @Override
    public boolean isWaiting() {
        return held;
    }

    @Override
    public void release() {
        held = false;
    }
}
