package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Side;
import io.tidemark.testkit.cluster.JavaProcess;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.rocketmq.common.MixAll;
import org.jspecify.annotations.Nullable;

/** One side's brokers, with the {@code Producer} and {@code Consumer} of RocketMQ's own benchmark. The producer is paused between turns. */
final class ExampleLoad {
    static final Distribution RELEASE = Distribution.V5_5_1;

    private static final int QUEUES = 16;

    /** A send that has timed out during the pause makes its thread sleep for 3 s. */
    private static final Duration SETTLE = Duration.ofSeconds(4);

    private static final List<String> JVM_OPTIONS = List.of("-Xms1g", "-Xmx1g", "-XX:TieredStopAtLevel=4");

    private final Side side;
    private final Broker master;
    private final @Nullable Broker slave;
    private final JavaProcess producer;

    /** @param replication null for a single broker */
    ExampleLoad(Side side, @Nullable Replication replication) throws IOException {
        this.side = side;
        List<Broker> members = replication == null
                ? List.of(side.broker("broker", RELEASE, JavaRuntime.current()))
                : replication.installMembers(side);
        for (Broker member : members) {
            JVM_OPTIONS.forEach(member::addJvmOption);
            member.unset("mappedFileSizeCommitLog");
            member.unset("mappedFileSizeConsumeQueue");
            member.unset("transactionMetricFlushInterval");
        }
        if (replication == null) {
            master = members.get(0);
            slave = null;
            master.start();
        } else {
            ReplicaSet replicas = new ReplicaSet(side, replication, members);
            master = replicas.awaitMaster();
            slave = replicas.others(master).get(0);
        }
        master.admin().createTopic(side.topic(), QUEUES);
        master.admin().createTopic(MixAll.getRetryTopic(side.group()), 1);
        master.admin().createGroup(side.group());
        start("Consumer", "-g", side.group());
        producer = start("Producer", "-w", "32", "-s", "1024");
        producer.await("the consumer reads all queues", () -> offsets().size() == QUEUES);
        pause();
    }

    private JavaProcess start(String program, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(
                List.of("-t", side.topic(), "-n", side.stage().nameServer().address()));
        Installation installation = new Installation(
                side.directory().resolve(program.toLowerCase(Locale.ROOT)),
                Distribution.EXAMPLE,
                JavaRuntime.current());
        return side.stage()
                .own(installation.start(
                        JVM_OPTIONS,
                        "org.apache.rocketmq.example.benchmark." + program,
                        arguments.toArray(String[]::new)));
    }

    /** Runs the producer, and returns the messages that the consumer has committed in the period. */
    Sample turn(Duration period) throws IOException, InterruptedException {
        Signals.send("CONT", producer.process());
        Thread.sleep(SETTLE.toMillis());
        Sample before = totals();
        Thread.sleep(period.toMillis());
        Sample sample = totals().minus(before);
        pause();
        return sample;
    }

    /** A backlog would take CPU time from the next side, and a plug-in that had published nothing would have cost nothing. */
    private void pause() throws IOException {
        Signals.send("STOP", producer.process());
        master.process()
                .await(
                        "the consumer catches up",
                        () -> offsets().equals(master.admin().ends(side.topic(), QUEUES)));
        if (side.hasPlugin()) {
            side.stage().tidemark().awaitOffsets(master, side.topic(), side.group(), offsets());
        }
    }

    private Map<Integer, Long> offsets() throws IOException {
        return master.admin().offsets(side.topic(), side.group());
    }

    private Sample totals() throws IOException {
        long pid = master.process().process().pid();
        return new Sample(
                offsets().values().stream().mapToLong(Long::longValue).sum(),
                Duration.ofNanos(System.nanoTime()),
                CpuTime.ofProcess(pid),
                CpuTime.ofPluginThreads(pid),
                slave == null
                        ? Duration.ZERO
                        : CpuTime.ofPluginThreads(slave.process().process().pid()),
                CpuTime.ofProcess(
                        side.stage().tidemark().cluster().nodes().get(0).pid()));
    }
}
