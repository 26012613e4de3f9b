package io.tidemark.broker.sync.port;

import java.util.List;

/** The broker that the plug-in runs in. */
public interface Broker {
    /** Returns the broker's current role. Does not block. */
    Role role();

    /** Whether {@link #role} would return this role. Thread-safe, and cheap enough for each message. */
    default boolean hasRole(Role role) {
        return role.equals(role());
    }

    /** Returns the address that clients use, as host:port. */
    String address();

    /** Whether this slave knows that its master has another address than this one. */
    boolean followsOtherThan(String address);

    /** Returns the {@code brokerClusterName}. */
    String cluster();

    BrokerOffsets offsets();

    MessageLog log();

    Consumers consumers();

    default Catalog catalog() {
        return new Catalog() {};
    }

    StoreFiles files();

    DelayLevels delayLevels();

    /** Returns the same services each time. */
    List<OwnService> ownServices();

    /**
     * Returns where the log ended when the broker got its current role as master. Must be called once for each such role,
     * as soon as {@link #role} returns it.
     */
    long takeLogEnd();

    /** Whether the broker's own progress may have passed a message that it could not write, since it last became master. */
    default boolean hasFailedWrites() {
        return false;
    }

    /** Returns how often groups receive so many delayed messages. */
    default long deliveries(long delayed) {
        return delayed;
    }

    /** Returns how many timer messages, POP retries and commits a stock slave would write again, as of this broker's last moment as one. */
    default long ownRepeats() {
        return 0;
    }

    /** Whether a group has recently read with POP. */
    default boolean pops(String group) {
        return false;
    }

    /** Whether POP keeps its records of unacknowledged messages outside the log, or has done so since the start. */
    boolean hasLocalPopRecords();

    /** Whether an acting slave of this broker delivers its delayed messages to other brokers. */
    default boolean deliversWhileActing() {
        return false;
    }

    /** Whether the broker ends its long polls when it is deposed. */
    default boolean endsLongPolls() {
        return false;
    }
}
