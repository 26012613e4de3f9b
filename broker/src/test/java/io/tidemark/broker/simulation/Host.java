package io.tidemark.broker.simulation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A machine that runs one broker at a time, with its store, its clock and the mistakes that an operator has made on it. */
final class Host {
    enum Link {
        UP,
        /** The slave is connected, but receives nothing. */
        STALLED,
        DOWN
    }

    enum Jar {
        CURRENT,
        RELEASED,
        NONE,
        /** The current jar with {@code tidemarkMode=observe}. */
        OBSERVING
    }

    final String name;
    final String cluster;
    int address;
    long clockOffsetMillis;
    Jar jar = Jar.CURRENT;
    /** The state of the connection to the master, while this host is a slave. */
    Link link = Link.UP;

    /** Whether this host's requests to Tidemark time out. */
    boolean cutOff;

    Store store = new Store();
    /** An earlier copy of the store. */
    Store snapshot = new Store();
    /** The right store, while a wrong one is in its place. */
    @Nullable
    Store rightStore;
    /** The right log, while the store has a wrong one. */
    @Nullable
    List<Message> rightLog;

    @Nullable
    SimulatedBroker broker;

    Host(String name, String cluster) {
        this.name = name;
        this.cluster = cluster;
    }

    /** Puts another store in place, and keeps the right one. */
    void useWrongStore(Store wrong) {
        useRightStore();
        rightStore = store;
        store = wrong;
        store.replaced = true;
    }

    /** Puts another log into the store, and keeps the right one. */
    void useWrongLog(List<Message> wrong) {
        useRightStore();
        rightLog = store.log;
        store.useLog(wrong);
        store.replaced = true;
    }

    void useRightStore() {
        if (rightStore != null) {
            store = rightStore;
        }
        if (rightLog != null) {
            store.useLog(rightLog);
            store.replaced = true;
        }
        rightStore = null;
        rightLog = null;
    }
}
