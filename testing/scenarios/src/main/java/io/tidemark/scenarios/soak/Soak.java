package io.tidemark.scenarios.soak;

import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Three nodes and a broker pair run without a restart, while topics and groups come and go. */
public record Soak(Duration length) implements Scenario {

    private static final int SAMPLES = 12;
    private static final int TENANTS = 4;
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
        Side side = stage.side(BrokerKind.PLUGIN);
        side.setForPlugin("timerWheelEnable", true); // a topic's deletion needs it
        side.setForPlugin("timerFlushIntervalMs", 30_000); // each flush compares the whole wheel, although it is empty
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker master = replicas.awaitMaster();
        List<Broker> members = List.of(master, replicas.others(master).get(0));

        LocalCluster cluster = stage.tidemark().cluster();
        Map<String, List<Footprint>> series = new LinkedHashMap<>();
        Deque<Tenant> tenants = new ArrayDeque<>();
        AtomicLong received = new AtomicLong();
        Instant start = Instant.now();
        int topics = 0;
        for (int sample = 1; sample <= SAMPLES; sample++) {
            // A node keeps the threads of its first leadership. The last leader stays, so that its leaks can show.
            if (sample <= cluster.nodes().size()) {
                cluster.makeLeader(cluster.nodes().get(sample - 1));
            }
            while (Instant.now().isBefore(start.plus(length.multipliedBy(sample).dividedBy(SAMPLES)))) {
                tenants.add(new Tenant("topic-" + topics++, members, stage.nameServer(), received));
                if (tenants.size() > TENANTS) {
                    tenants.remove().delete();
                }
                use(tenants);
            }
            footprints(cluster, members).forEach((process, footprint) -> {
                series.computeIfAbsent(process, first -> new ArrayList<>()).add(footprint);
                stage.report().note(process + ": " + footprint.inWords());
            });
        }
        stage.report()
                .require(
                        "the consumers of " + topics + " topics have received " + received + " messages",
                        received.get() > topics);
        series.forEach((process, samples) -> stage.report()
                .require(
                        process + " has not grown in the second half",
                        samples.get(SAMPLES - 1).isAbout(samples.get(SAMPLES / 2 - 1))));
        stage.report()
                .check(
                        "the broker is protected",
                        () -> new VerdictWatch(stage.tidemark(), master.name()).awaitProtected(members));
    }

    private static void use(Deque<Tenant> tenants) throws IOException, InterruptedException {
        for (int second = 0; second < SECONDS_PER_TENANT; second++) {
            for (Tenant tenant : tenants) {
                tenant.sendAndPull();
            }
            Thread.sleep(1_000);
        }
    }

    private static Map<String, Footprint> footprints(LocalCluster cluster, List<Broker> members) throws IOException {
        Map<String, Footprint> all = new LinkedHashMap<>();
        for (ClusterNode node : cluster.nodes()) {
            all.put(node.name(), Footprint.of(node.pid(), node.data()));
        }
        for (Broker member : members) {
            all.put(
                    member.equals(members.get(0)) ? "master" : "slave",
                    Footprint.of(member.process().process().pid(), member.store()));
        }
        return all;
    }
}
