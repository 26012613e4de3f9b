package io.tidemark.broker.survivor;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A client's connection to the broker. There is one instance for each. Thread-safe. */
public abstract class ClientConnection {
    public final LookUps lookUps = new LookUps();

    /** When the connection last pulled at the end of a queue while the broker was no master. Such a pull waits for messages. */
    final Map<GroupQueue, Long> longPollNanos = new ConcurrentHashMap<>();

    protected final String host;

    /** Whether it is to the second port, to which a client with {@code vipChannelEnabled} sends all but pulls and heartbeats. */
    protected final boolean isSecondary;

    protected ClientConnection(String host, boolean isSecondary) {
        this.host = host;
        this.isSecondary = isSecondary;
    }

    protected abstract boolean isOpen();

    /** Returns the id under which a heartbeat has registered this connection for a group, or null. */
    public abstract @Nullable String clientId(String group);

    /** Whether both are this connection, or look like the two connections of one client. */
    final boolean isPairedWith(ClientConnection other) {
        return equals(other) || (isSecondary != other.isSecondary && host.equals(other.host));
    }
}
