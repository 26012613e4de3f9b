package io.tidemark.scenarios.playground;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The playground's master and slave. Like a service manager, it restarts a broker that has ended, and keeps the process ids
 * in {@code master.pid} and {@code slave.pid}. Owned by one thread.
 */
final class SupervisedPair {

    static final String NAME = "broker-a";

    /** Longer than an election, so that a killed master returns as the slave. */
    static final Duration RESTART_DELAY = Duration.ofSeconds(20);

    private final Stage stage;
    private final PrintWriter out;
    private final Map<Broker, Instant> downSince = new HashMap<>();
    private Broker master;
    private Broker slave;

    /** Starts both brokers, and waits until the slave can be elected. */
    SupervisedPair(Stage stage, Replication.Controller controller, PrintWriter out) throws IOException {
        this.stage = stage;
        this.out = out;
        master = install(stage, controller, "broker1");
        slave = install(stage, controller, "broker2");
        master.start();
        slave.launch();
        slave.awaitStarted();
        slave.process()
                .await(
                        slave + " can be elected",
                        () -> controller.syncStateSet(stage.remoting(), NAME).size() == 2);
        writeProcessIds();
    }

    Broker master() {
        return master;
    }

    /** Waits until the slave has the master's topics and groups. */
    void awaitConfigCopied() throws IOException {
        slave.awaitConfigOf(master);
    }

    List<Broker> members() {
        return List.of(master, slave);
    }

    /** Restarts the brokers that have been down for {@link #RESTART_DELAY}, and follows an election. */
    void supervise() throws IOException {
        Instant now = Instant.now();
        for (Broker member : members()) {
            if (!member.isRunning()
                    && now.isAfter(
                            downSince.computeIfAbsent(member, ended -> now).plus(RESTART_DELAY))) {
                downSince.remove(member);
                member.launch();
                writeProcessIds();
                out.println("Restarting " + member + ".");
            }
        }
        if (stage.nameServer().masterAddress(NAME).equals(slave.address())) {
            Broker deposed = master;
            master = slave;
            slave = deposed;
            writeProcessIds();
            out.println("The new master is " + master + ".");
        }
    }

    private void writeProcessIds() throws IOException {
        Files.writeString(
                stage.directory().resolve("master.pid"),
                master.process().process().pid() + "\n");
        Files.writeString(
                stage.directory().resolve("slave.pid"),
                slave.process().process().pid() + "\n");
    }

    private static Broker install(Stage stage, Replication.Controller controller, String directory) throws IOException {
        Installation installation =
                new Installation(stage.directory().resolve(directory), controller.release(), JavaRuntime.current());
        Broker broker = stage.own(new Broker(installation, NAME, stage.nameServer(), stage.remoting()));
        // RocketMQ's replication port has no bind setting, and would offer the messages on every interface.
        installation.compile(SupervisedPair.class, "LoopbackBroker", installation.conf());
        broker.runInside("com.example.LoopbackBroker", "-c");
        controller.configure(broker);
        // Without the timer wheel, the thread of each revive queue logs a warning every second.
        broker.set("reviveQueueNum", 1);
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        return broker;
    }
}
