package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Mode;
import java.util.function.Consumer;

/** The ways in which the plug-in changes what its broker does. An observer has none of them. Thread-safe. */
public final class Control {
    /** Whether consumers get Tidemark's offsets and resets, and may have to wait for them. */
    public final boolean changesOffsets;

    private final Broker broker;

    Control(Mode mode, Broker broker) {
        this.changesOffsets = mode != Mode.OBSERVE;
        this.broker = broker;
    }

    /** Removes a row that a master has deleted. */
    public void remove(String row) {
        if (changesOffsets) {
            broker.offsets().remove(row);
        }
    }

    /** Saves the table in one of the broker's ways. Returns false if that is left to the broker's timer. */
    public boolean save(Consumer<BrokerOffsets> way) {
        if (changesOffsets) {
            way.accept(broker.offsets());
        }
        return changesOffsets;
    }

    /** Can block on the disk. An observer forces nothing: if a power cut takes its checkpoint, the next master keeps its own offsets. */
    public boolean isFlushed(long position) {
        return changesOffsets ? broker.log().isFlushed(position) : broker.log().end() >= position;
    }

    public int flushIntervalMillis() {
        return changesOffsets ? broker.log().flushIntervalMillis() : 0;
    }

    public void replicate() {
        if (changesOffsets) {
            broker.log().replicate();
        }
    }
}
