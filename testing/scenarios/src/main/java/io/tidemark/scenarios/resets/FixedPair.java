package io.tidemark.scenarios.resets;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import java.io.IOException;
import java.util.List;

/** A fixed master with a group's subscription, and a slave that serves the group while that master is down. */
record FixedPair(Broker master, Broker slave, Subscription orders) {

    /** Starts only the master. The slave first copies the offsets 10 s after its start, and then only once a minute. */
    static FixedPair startMaster(Side side, Distribution release) throws IOException {
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        List<Broker> members = new Replication.MasterAndSlave(false, release, Intervals.SHORT).installMembers(side);
        Broker master = members.get(0);
        master.start();
        return new FixedPair(master, members.get(1), new Subscription(side, master, side.topic(), side.group()));
    }

    void startSlave() throws IOException {
        slave.launch();
        slave.awaitStarted();
    }

    /** Waits until the slave has the group at this offset, and all else that it needs to serve the group. */
    void awaitSlaveAt(long offset) throws IOException {
        orders.awaitAt(slave, offset);
        slave.awaitLogOf(master);
        slave.awaitConfigOf(master);
        slave.admin().register();
    }
}
