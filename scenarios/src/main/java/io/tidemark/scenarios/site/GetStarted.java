package io.tidemark.scenarios.site;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.site.Hosts.requireText;

import io.tidemark.failover.cluster.EndedProgram;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Runs every code block of {@code docs/get-started.md}, on a master and a slave under traffic. */
public final class GetStarted implements Scenario {
    @Override
    public String name() {
        return "get-started";
    }

    @Override
    public String description() {
        return "the guide: a pilot on one node, three nodes, the full mode, a failover and backing out";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Walk walk = new Walk(stage);
        walk.pilot();
        walk.grow();
        walk.protect();
        walk.rehearse();
        walk.backOut();
    }

    private static final class Walk {
        private final Recipe guide = new Recipe("get-started.md");
        private final Report report;
        private final Hosts hosts;
        private final ReplicaSet replicas;
        private final Traffic traffic;
        private final String brokerName;
        private String gate = "";

        Walk(Stage stage) throws Exception {
            report = stage.report();
            hosts = Hosts.boot(stage);
            Replication replication = Replication.Controller.onFreePort(false);
            stage.launchNameServer(Distribution.V5_3, replication.nameServerSettings());
            stage.nameServer().awaitStarted();
            replicas = new ReplicaSet(stage.side(BrokerKind.STOCK), replication);
            brokerName = replicas.awaitMaster().name();
            traffic = replicas.traffic(replicas.awaitMaster());
            traffic.start();
        }

        void pilot() throws Exception {
            report.note("the brokers run, and the guide begins");
            hosts.desk().run(next("bin/site"));
            hosts.install(1, next("cluster form"));
            String install = next("brokers/install");
            gate = next("--allow-observing");
            roll(install, gate);
            String figures = next("brokers report");
            report.check(
                    "the gate has passed after each restart, and the broker observes",
                    () -> requireText(hosts.node(1).run(figures), "OBSERVING"));
        }

        void grow() throws InterruptedException {
            hosts.desk().run(next("bin/site"));
            hosts.installAll(next("n1/install"));
            hosts.node(1).run(next("member promote"));
            report.check("the cluster has three nodes, and the broker observes without a restart", () -> {
                requireText(hosts.node(3).run("tidemark cluster status"), "FOLLOWER");
                requireText(hosts.node(3).run(gate), "OBSERVING");
            });
            report.check("no node has logged an error", hosts::requireNoErrors);
        }

        void protect() throws Exception {
            roll(next("--mode full"), gate);
            String check = next("brokers check");
            report.check(
                    "the broker is protected", () -> requireText(hosts.node(1).run(check), "PROTECTED"));
        }

        void rehearse() throws Exception {
            Broker master = replicas.awaitMaster();
            traffic.awaitFlow();
            traffic.killWith(master);
            Broker successor = replicas.awaitMasterAmong(replicas.others(master));
            traffic.consumer().start();
            replicas.startKilledMembers();
            String result = hosts.node(1).run(next("brokers history"));
            report.check("the history has the failover", () -> requireText(result, "avoided"));
            replicas.awaitReplicated(successor);
            report.require("no message was skipped", traffic.drain(successor).skipped() == 0);
        }

        void backOut() throws Exception {
            roll(next("--undo"), "");
            hosts.node(1).run(next("brokers forget"));
            report.require(
                    "no broker is left to raise an alert",
                    hosts.node(1).tryRun("tidemark brokers check").code() == 5);
            requireEqual("the blocks that did not run", guide.remaining(), List.of());
        }

        /** Runs commands on the slave and then on the master. A restart and the check follow each. */
        private void roll(String commands, String check) throws Exception {
            Broker master = replicas.awaitMaster();
            for (Broker member : List.of(replicas.others(master).get(0), master)) {
                pluginSettings(member).keySet().forEach(member::unset);
                String local = commands.replace("sudo ", "")
                        .replace("/opt/rocketmq", member.installation().home().toString());
                String unused = EndedProgram.in(hosts.written(""), List.of("bash", "-ec", local))
                        .requireSuccess();
                // Each start writes broker.conf again, from the broker's settings.
                pluginSettings(member).forEach(member::set);
                member.stop();
                replicas.startKilledMembers();
                hosts.node(1).run(check);
                replicas.awaitReplicated(replicas.awaitMaster());
            }
        }

        private String next(String expected) {
            return hosts.localize(guide.next(expected)).replace("broker-a", brokerName);
        }

        private static Map<String, String> pluginSettings(Broker member) throws IOException {
            Properties settings = new Properties();
            try (Reader conf =
                    Files.newBufferedReader(member.installation().conf().resolve("broker.conf"))) {
                settings.load(conf);
            }
            return settings.stringPropertyNames().stream()
                    .filter(key -> key.startsWith("tidemark"))
                    .collect(Collectors.toMap(key -> key, settings::getProperty));
        }
    }
}
