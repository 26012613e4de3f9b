package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** One side's running brokers and their traffic, which can lose their master repeatedly. Owned by one thread. */
interface Deployment {

    Traffic traffic();

    Fault fault();

    /** Starts the brokers that are down, waits until all are in sync, and returns the master. */
    Broker repair() throws IOException;

    /** Returns the time between two saves of the offsets that survive the master. */
    Duration cycle();

    /** Waits for the next such save, and returns its time. */
    Instant awaitSave() throws IOException;

    /** Returns the broker that serves the consumer after the master's failure, once it does so. */
    Broker recover() throws IOException;

    /** Ends all brokers. */
    void kill();
}
