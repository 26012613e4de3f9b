package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.Mode;
import java.util.function.Consumer;

/** The ways in which the plug-in changes what its broker does. An observer has none of them. Thread-safe. */
public interface Control {

    static Control of(Mode mode, Broker broker) {
        return mode == Mode.OBSERVE ? new Observer(broker.log()) : new Active(broker.offsets(), broker.log());
    }

    /** Whether consumers get Tidemark's offsets and resets, and may have to wait for them. */
    boolean changesOffsets();

    /** Removes a row that a master has deleted. */
    default void remove(String row) {}

    /** Saves the table in one of the broker's ways. Returns false if that is left to the broker's timer. */
    default boolean save(Consumer<BrokerOffsets> way) {
        return false;
    }

    /** Whether the log is as safe on this broker as it will get, up to a position. Can block on the disk. */
    boolean isFlushed(long position);

    /** See {@link MessageLog#flushIntervalMillis}. */
    default int flushIntervalMillis() {
        return 0;
    }

    /** See {@link MessageLog#replicate}. */
    default void replicate() {}

    /** Forces nothing to disk. If a power cut takes its checkpoint, the next master keeps its own offsets. */
    final class Observer implements Control {
        private final MessageLog log;

        Observer(MessageLog log) {
            this.log = log;
        }

        @Override
        public boolean changesOffsets() {
            return false;
        }

        @Override
        public boolean isFlushed(long position) {
            return log.end() >= position;
        }
    }

    /** The full and the strict mode. */
    final class Active implements Control {
        private final BrokerOffsets offsets;
        private final MessageLog log;

        Active(BrokerOffsets offsets, MessageLog log) {
            this.offsets = offsets;
            this.log = log;
        }

        @Override
        public boolean changesOffsets() {
            return true;
        }

        @Override
        public void remove(String row) {
            offsets.remove(row);
        }

        @Override
        public boolean save(Consumer<BrokerOffsets> way) {
            way.accept(offsets);
            return true;
        }

        @Override
        public boolean isFlushed(long position) {
            return log.isFlushed(position);
        }

        @Override
        public int flushIntervalMillis() {
            return log.flushIntervalMillis();
        }

        @Override
        public void replicate() {
            log.replicate();
        }
    }
}
