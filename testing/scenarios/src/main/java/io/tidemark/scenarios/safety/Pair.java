package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Side;
import java.io.IOException;

/** A fixed master and its asynchronous slave, whose roles an operator changes by hand. */
public record Pair(Broker master, Broker slave) {

    /** Installs two brokers of RocketMQ 5.3, whose slaves can copy offsets, without starting them. */
    public static Pair install(Side side) throws IOException {
        return install(side, Distribution.V5_3, JavaRuntime.current());
    }

    public static Pair install(Side side, Distribution release, JavaRuntime java) throws IOException {
        return new Pair(side.broker("first", release, java), side.broker("second", release, java));
    }

    /** Starts both, sends messages, and consumes some of them. */
    public void begin(Trial trial, long consumed) throws IOException {
        startMaster();
        trial.side().createTopicAndGroup(master);
        startSlave();
        // A slave would copy them from its master, but only after up to a minute.
        trial.side().createTopicAndGroup(slave);
        trial.group().send(master, Trial.MESSAGES);
        awaitReplicated();
        trial.advance(master, consumed);
    }

    /** Starts both in their roles. */
    void start() throws IOException {
        // A slave learns its master's address from the name server when it starts, and otherwise only 10 s later.
        startMaster();
        startSlave();
    }

    private void startMaster() throws IOException {
        makeMaster(master);
        master.start();
    }

    private void startSlave() throws IOException {
        launchSlave();
        slave.awaitStarted();
    }

    public void launchSlave() throws IOException {
        slave.set("brokerId", 1);
        slave.set("brokerRole", "SLAVE");
        slave.set("haSendHeartbeatInterval", 1_000);
        slave.launch();
    }

    /** Waits until the slave has the log that the master has now. */
    public void awaitReplicated() throws IOException {
        slave.awaitLogOf(master);
    }

    /** Stops both, starts each in the other's role, and returns the new pair. */
    public Pair swap() throws IOException, InterruptedException {
        awaitReplicated();
        Broker.stopAll(master, slave);
        Pair swapped = new Pair(slave, master);
        swapped.start();
        return swapped;
    }

    /** Kills the master, restarts the slave as master, and returns it. */
    public Broker failOver() throws IOException, InterruptedException {
        master.kill();
        slave.stop();
        makeMaster(slave);
        slave.start();
        return slave;
    }

    private static void makeMaster(Broker broker) {
        broker.set("brokerId", 0);
        broker.set("brokerRole", "ASYNC_MASTER");
    }
}
