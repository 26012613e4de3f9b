package io.tidemark.scenarios.soak;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.exception.MQClientException;

/**
 * Three nodes and a broker pair run without a restart, while topics and groups come and go. A stock pair gets the same
 * traffic, and shows how much RocketMQ grows by itself.
 */
public record Soak(Duration length) implements Scenario {

    private static final int SAMPLES = 12;
    private static final int SECONDS_PER_TENANT = 7;

    @Override
    public String name() {
        return "soak";
    }

    @Override
    public String description() {
        return "no process grows in the second half of a long run";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = Replication.Controller.withDefaultIntervals(Distribution.V5_5_1);
        stage.start(3, Distribution.V5_5_1, replication.nameServerSettings());
        BusyPair stock = new BusyPair(stage.side(BrokerKind.STOCK), replication);
        BusyPair plugin = new BusyPair(stage.side(BrokerKind.PLUGIN), replication);
        List<BusyPair> pairs = List.of(stock, plugin);

        LocalCluster cluster = stage.tidemark().cluster();
        Map<String, List<Footprint>> series = new LinkedHashMap<>();
        Instant start = Instant.now();
        for (int sample = 1; sample <= SAMPLES; sample++) {
            // A node keeps the threads of its first leadership. The last leader stays, so that its leaks can show.
            if (sample <= cluster.nodes().size()) {
                cluster.makeLeader(cluster.nodes().get(sample - 1));
            }
            use(pairs, start.plus(length.multipliedBy(sample).dividedBy(SAMPLES)));
            footprints(cluster, plugin).forEach((process, footprint) -> {
                series.computeIfAbsent(process, first -> new ArrayList<>()).add(footprint);
                stage.report().note(process + ": " + footprint.inWords());
            });
            stock.footprints()
                    .forEach((role, footprint) -> stage.report().note("stock " + role + ": " + footprint.inWords()));
        }
        pairs.forEach(BusyPair::requireTraffic);
        series.forEach((process, samples) -> stage.report()
                .require(
                        process + " has not grown in the second half",
                        samples.get(SAMPLES - 1).isAbout(samples.get(SAMPLES / 2 - 1))));
        List<Broker> members = plugin.members();
        stage.report()
                .check(
                        "the broker is protected",
                        () -> new VerdictWatch(stage.tidemark(), members.get(0).name()).awaitProtected(members));
    }

    /** Gives each pair the same number of tenants and messages. */
    private static void use(List<BusyPair> pairs, Instant end)
            throws IOException, InterruptedException, MQClientException {
        while (Instant.now().isBefore(end)) {
            for (BusyPair pair : pairs) {
                pair.replaceOldestTenant();
            }
            for (int second = 0; second < SECONDS_PER_TENANT; second++) {
                for (BusyPair pair : pairs) {
                    pair.sendAndPull();
                }
                Thread.sleep(1_000);
            }
        }
    }

    private static Map<String, Footprint> footprints(LocalCluster cluster, BusyPair brokers) throws IOException {
        Map<String, Footprint> all = new LinkedHashMap<>();
        for (ClusterNode node : cluster.nodes()) {
            all.put(node.name(), Footprint.of(node.pid(), node.data()));
        }
        all.putAll(brokers.footprints());
        return all;
    }
}
