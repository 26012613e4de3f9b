package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.wire.Tidemark;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The parts that all terms of one broker share. Only the classes that put a term together get all of them. */
public final class Context {
    public final OwnStore store;
    public final Inbox inbox;
    public final Control control;
    public final Environment environment;
    public final Notices notices;
    public final PluginLog logger;
    public final HeldDelivery delivery;
    public final TakeoverFacts succession = new TakeoverFacts();

    /** How long a new master waits for Tidemark's offsets. */
    public final long attachTimeoutNanos;

    private final Supplier<Tidemark> connections;

    /** Must be called after the broker has loaded its offsets, and before it starts. */
    public Context(
            Broker broker,
            Supplier<Tidemark> connections,
            int attachTimeoutMillis,
            Mode mode,
            Environment environment,
            PluginLog logger) {
        this.store = new OwnStore(broker, mode, environment, logger);
        this.control = new Control(mode, broker);
        this.environment = environment;
        this.notices = new Notices(logger, environment::nanos);
        this.inbox = new Inbox(store, control, environment, notices, logger);
        this.logger = logger;
        this.delivery = new HeldDelivery(broker, control.changesOffsets, logger);
        this.attachTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(attachTimeoutMillis);
        this.connections = connections;
    }

    /** Returns a new connection, which opens on first use. */
    public Tidemark connect() {
        return connections.get();
    }
}
