package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.fault.PowerSupply;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;

/** The way in which a master fails, with or without its consumer. */
interface Fault {

    Fault KILL_BOTH = (master, traffic) -> traffic.killWith(master);
    Fault KILL_MASTER = (master, traffic) -> master.kill();

    /** Prepares a power cut of a broker that has not started yet, and of its consumer. */
    static Fault powerCut(Broker broker) throws IOException {
        PowerSupply power = new PowerSupply(broker);
        return (master, traffic) -> {
            power.cut();
            traffic.consumer().kill();
        };
    }

    /** Prepares the next fault of a pair. It may end the slave, which is then started again. */
    default void prepare(Broker master, Broker slave) throws IOException {}

    /** Returns once the master has died or been deposed. */
    void inject(Broker master, Traffic traffic) throws IOException, InterruptedException;

    /** Returns the approximate time for which the master still serves after the fault has begun. */
    default Duration delay() {
        return Duration.ZERO;
    }
}
