package io.tidemark.scenarios.verdict;

import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.LitePullConsumerMain;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds groups that the verdict does not cover to a broker with a push consumer, and removes them again.
 *
 * @param replicated whether the broker is a pair of 5.3.3 under a controller, or else a single one of 4.9.7
 */
record UncoveredGroups(String name, boolean replicated) implements Scenario {

    @Override
    public String description() {
        return "the verdict names lite pull and broadcasting groups, but no push or tuned group; "
                + (replicated ? "with a controller" : "on RocketMQ 4.9");
    }

    @Override
    public void run(Stage stage) throws Exception {
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker master = replicated ? startPair(side) : startSingle(side);
        Traffic traffic = side.traffic(master);
        traffic.start();
        ExceptionWatch exceptions = new ExceptionWatch(stage);
        exceptions.expect("a push consumer", Map.of());

        JavaProcess polling = startLitePull(side, master, "polling", Protocol.LITE_PULL);
        startLitePull(side, master, "tuned", Protocol.LITE_PULL_TUNED);
        JavaProcess broadcasting = startBroadcasting(side, master, "caches");
        exceptions.expect(
                "three more groups",
                Map.of(Uncovered.LATE_COMMITS, List.of("polling"), "broadcasting", List.of("caches")));
        if (replicated) {
            stage.report()
                    .check(
                            "the messages that the lite pull consumer has not committed are counted",
                            () -> exceptions.await(
                                    "over 100 uncommitted messages",
                                    check -> check.uncovered().stream().anyMatch(each -> each.repeats() > 100)));
        }
        // By then, its timer has fired several times.
        awaitDeliveries(side, polling, "polling", 5_000);
        broadcasting.close();
        exceptions.expect("the broadcasting group has left", Map.of(Uncovered.LATE_COMMITS, List.of("polling")));
        polling.close();
        exceptions.expect("only the push and the tuned group remain", Map.of());
        if (replicated) {
            master.admin().updateSetting("slaveReadEnable", true);
            exceptions.expect("slaves serve pulls", Map.of("slave-reads", List.of()));
        }
    }

    private static Broker startPair(Side side) throws IOException {
        Replication controller = Replication.Controller.withDefaultIntervals(Distribution.V5_3);
        controller.startStage(side.stage());
        return new ReplicaSet(side, controller).awaitMaster();
    }

    private static Broker startSingle(Side side) throws IOException {
        JavaRuntime java = JavaRuntime.find(8);
        side.stage().start(1);
        Broker broker = side.broker("broker", Distribution.V4_9, java);
        broker.start();
        return broker;
    }

    /** A lite pull consumer of RocketMQ 5 sends a request that 4.9 does not know, so that broker gets its own client. */
    private JavaProcess startLitePull(Side side, Broker master, String group, Protocol protocol) throws IOException {
        JavaProcess consumer = start(
                side,
                master,
                group,
                replicated ? List.of() : Distribution.V4_9.jars(),
                LitePullConsumerMain.class.getName(),
                protocol.name(),
                side.stage().nameServer().address(),
                side.topic(),
                group,
                journal(side, group).toString(),
                "false");
        awaitDeliveries(side, consumer, group, 100);
        return consumer;
    }

    private static JavaProcess startBroadcasting(Side side, Broker master, String group) throws IOException {
        String nameServer = side.stage().nameServer().address();
        return start(
                side,
                master,
                group,
                List.of(),
                BroadcastingConsumerMain.class.getName(),
                nameServer,
                side.topic(),
                group);
    }

    private static JavaProcess start(Side side, Broker master, String group, List<Path> jars, String... command)
            throws IOException {
        master.admin().createGroup(group);
        String classPath = Stream.concat(
                        jars.stream().map(Path::toString), Stream.of(System.getProperty("java.class.path")))
                .collect(Collectors.joining(File.pathSeparator));
        Path home = Files.createDirectories(side.directory().resolve(group));
        return side.stage().own(JavaProcess.start(home, classPath, List.of(command)));
    }

    private static void awaitDeliveries(Side side, JavaProcess consumer, String group, int count) {
        Journal journal = new Journal(journal(side, group));
        consumer.await(
                group + " has received " + count + " messages",
                () -> journal.deliveries().size() >= count);
    }

    private static Path journal(Side side, String group) {
        return side.directory().resolve(group).resolve("journal");
    }
}
