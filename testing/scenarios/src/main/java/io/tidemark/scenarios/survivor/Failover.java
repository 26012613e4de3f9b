package io.tidemark.scenarios.survivor;

import io.tidemark.scenarios.fault.PowerSupply;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The brokers of one side, and the way in which their log loses its tail. Owned by one thread. */
interface Failover {
    /** Returns the brokers, which have been installed. The first begins as master. */
    List<Broker> brokers();

    /** Starts the brokers, and sends {@link Trial#MESSAGES} to each queue. */
    void begin() throws IOException;

    /** Keeps the messages that are sent from now on from the next master. */
    void loseFollowingMessages() throws IOException;

    /** Kills the master, and returns the next one once it is in the route. */
    Broker failOver() throws IOException;

    /** A controller elects the slave. */
    static Failover elected(Trial trial, Replication.Controller controller) throws IOException {
        ElectedPair pair = new ElectedPair(trial, controller);
        return new Failover() {
            @Override
            public List<Broker> brokers() {
                return List.of(pair.first(), pair.second());
            }

            @Override
            public void begin() throws IOException {
                pair.begin(0);
            }

            @Override
            public void loseFollowingMessages() throws IOException {
                pair.awaitInSync();
                pair.replication().cut();
            }

            @Override
            public Broker failOver() {
                return pair.failOver();
            }
        };
    }

    /** An operator restarts a fixed slave as master. */
    static Failover restarted(Trial trial, Distribution release) throws IOException {
        Broker master = trial.side().broker("first", release, JavaRuntime.current());
        Broker slave = trial.side().broker("second", release, JavaRuntime.current());
        slave.set("brokerId", 1);
        slave.set("brokerRole", "SLAVE");
        return new Failover() {
            @Override
            public List<Broker> brokers() {
                return List.of(master, slave);
            }

            @Override
            public void begin() throws IOException {
                master.start();
                trial.side().createTopicAndGroup(master);
                slave.launch();
                trial.group().send(master, Trial.MESSAGES);
                slave.awaitStarted();
                // A slave of 4.9 accepts no topic from an operator.
                Path topics = slave.store().resolve("config/topics.json");
                slave.process()
                        .await(
                                slave + " has copied the topic",
                                () -> Files.readString(topics)
                                        .contains(trial.side().topic()));
            }

            @Override
            public void loseFollowingMessages() throws IOException {
                slave.awaitLogOf(master);
                slave.kill();
            }

            @Override
            public Broker failOver() throws IOException {
                master.kill();
                Replication.MasterAndSlave.promote(slave);
                return restart(trial, slave);
            }
        };
    }

    /** A single master returns from a power cut. */
    static Failover shortened(Trial trial, Distribution release) throws IOException {
        Broker master = trial.side().broker("broker", release, JavaRuntime.current());
        return new Failover() {
            private long kept = Long.MAX_VALUE;

            @Override
            public List<Broker> brokers() {
                return List.of(master);
            }

            @Override
            public void begin() throws IOException {
                trial.begin(master, Trial.MESSAGES, 0);
            }

            @Override
            public void loseFollowingMessages() throws IOException {
                kept = master.admin().logEnd();
            }

            @Override
            public Broker failOver() throws IOException {
                master.kill();
                PowerSupply.zeroFrom(master.store().resolve("commitlog"), kept);
                return restart(trial, master);
            }
        };
    }

    private static Broker restart(Trial trial, Broker master) throws IOException {
        master.launch();
        master.awaitStarted();
        trial.side().stage().nameServer().awaitMaster(trial.side().topic(), master);
        return master;
    }
}
