package io.tidemark.broker.sync;

/** The broker that the plug-in runs in. */
public interface Broker {
    /** Returns the broker's current role. Does not block. */
    Role role();

    /** Returns the address that clients use, as host:port. */
    String address();

    BrokerOffsets offsets();

    MessageLog log();

    /**
     * Returns where the log ended when the broker got its current role as master. Must be called once for each such role,
     * as soon as {@link #role} returns it.
     */
    long takeCut();

    /**
     * Whether the table was last changed by a broker without the plug-in: by this broker in its previous run, or by this
     * slave's master. Tidemark's offsets are then out of date.
     */
    boolean ranWithoutPlugin();

    /** Records that the broker runs with the plug-in, after which {@link #ranWithoutPlugin} is false. */
    void recordPluginRun();

    /** Records that this slave's master runs without the plug-in, after which {@link #ranWithoutPlugin} is true. */
    void recordMasterWithoutPlugin();
}
