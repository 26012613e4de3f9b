package io.tidemark.scenarios.failures;

import io.tidemark.scenarios.fault.HangingNames;
import io.tidemark.scenarios.fault.VanishedNode;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Each of three nodes in turn vanishes as Tidemark's leader. A slave is promoted at that moment, and both brokers then
 * restart while the node is still gone. A load that takes over 2 s fails the scenario, as it fails any other.
 */
record VanishedNodes(String name, String description, boolean lookupsHang) implements Scenario {

    private static final Pattern LOAD = Pattern.compile("loadMillis=[0-9]+");
    private static final int STEP = 10;

    static List<Scenario> all() {
        return List.of(
                new VanishedNodes("vanished-node", "promotions and starts while one node's address is silent", false),
                new VanishedNodes(
                        "hanging-name", "promotions and starts while the lookup of one node's name hangs", true));
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.onFreePort(false);
        stage.start(3, Distribution.V5_3, controller.nameServerSettings());
        LocalCluster cluster = stage.tidemark().cluster();
        Trial trial = new Trial(stage.side(BrokerKind.PLUGIN));
        ElectedPair pair = new ElectedPair(trial, controller);
        HangingNames names =
                lookupsHang ? stage.own(new HangingNames(stage.directory().resolve("java"), cluster.nodes())) : null;
        if (names != null) {
            names.useIn(pair.first());
            names.useIn(pair.second());
        }
        long offset = STEP;
        pair.begin(offset);
        for (ClusterNode node : cluster.nodes()) {
            cluster.makeLeader(node);
            if (names != null) {
                names.hangFor(List.of(node));
            }
            try (VanishedNode gone = new VanishedNode(node, List.of())) {
                offset = resume(trial, pair.elect(), offset, "promotion without " + node.name());
                pair.rejoin();
                pair.slave().kill();
                pair.master().kill();
                pair.master().start();
                offset = resume(trial, pair.master(), offset, "start without " + node.name());
                if (names != null) {
                    names.hangFor(List.of());
                }
                gone.bringBack();
            }
            pair.startSlave();
            node.awaitStatus();
        }
        Tally tally = trial.finish(pair.master()).tally();
        stage.report()
                .require(
                        "no message is skipped or repeated: " + tally, tally.skipped() == 0 && tally.duplicates() == 0);
        if (names != null) {
            names.hangFor(cluster.nodes());
            checkLookupIsBlamed(trial, pair.slave());
        }
    }

    /** Consumes a step further on a new master, and returns the offset reached. */
    private static long resume(Trial trial, Broker master, long offset, String event) throws IOException {
        trial.advance(master, offset + STEP);
        String load = LOAD.matcher(String.join("\n", master.log()))
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .group();
        trial.report().note(event + ": " + load);
        return offset + STEP;
    }

    private static void checkLookupIsBlamed(Trial trial, Broker slave) throws IOException, InterruptedException {
        slave.kill();
        slave.launch();
        trial.check(
                "with no name resolving, broker.log says that the lookup timed out",
                () -> slave.process()
                        .await(
                                slave + " reports the lookup",
                                () -> slave.log().stream().anyMatch(line -> line.contains("name lookup timed out"))));
    }
}
