package io.tidemark.broker.sync;

import io.tidemark.broker.wire.Tidemark;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What all terms of one broker share. */
final class Context {
    final Broker broker;
    final BrokerOffsets offsets;
    final MessageLog log;
    final TableMark mark;
    final Commits commits = new Commits();
    final PluginLog logger;

    private final Supplier<Tidemark> connections;
    private final LongSupplier nanoClock;

    Context(
            Broker broker,
            Supplier<Tidemark> connections,
            PluginLog logger,
            LongSupplier nanoClock,
            LongSupplier wallMillis) {
        this.broker = broker;
        this.offsets = broker.offsets();
        this.log = broker.log();
        this.mark = new TableMark(offsets, wallMillis);
        this.logger = logger;
        this.connections = connections;
        this.nanoClock = nanoClock;
    }

    /** Returns a new connection, which opens on first use. */
    Tidemark connect() {
        return connections.get();
    }

    long nanos() {
        return nanoClock.getAsLong();
    }
}
