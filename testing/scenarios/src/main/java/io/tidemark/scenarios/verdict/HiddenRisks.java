package io.tidemark.scenarios.verdict;

import io.tidemark.client.HistoryQuery;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.safety.Trial;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A site has a risk that shows only outside the plug-in's offsets, and that the verdict must name. */
record HiddenRisks(String name, String description, Script script) implements Scenario {

    interface Script {
        void run(Stage stage) throws Exception;
    }

    static List<Scenario> all() {
        return List.of(
                new HiddenRisks(
                        "verdict-acl", "the master's ACL keeps its slave from copying topics", HiddenRisks::acl),
                new HiddenRisks(
                        "verdict-escape",
                        "a master with enableRemoteEscape returns to its acting slave",
                        HiddenRisks::remoteEscape),
                new HiddenRisks(
                        "verdict-name-servers",
                        "two name servers each know another broker without the jar",
                        HiddenRisks::nameServers));
    }

    @Override
    public void run(Stage stage) throws Exception {
        script.run(stage);
    }

    private static void acl(Stage stage) throws Exception {
        stage.start(1);
        Trial trial = new Trial(stage.side(BrokerKind.PLUGIN));
        List<Broker> members =
                new Replication.MasterAndSlave(false, Distribution.V4_9, Intervals.SHORT).installMembers(trial.side());
        Broker master = trial.begin(members.get(0), Trial.MESSAGES, Trial.EARLY);
        master.kill();
        master.set("aclEnable", true);
        master.installation()
                .writeResource(
                        "plain_acl.yml", "accounts:\n- accessKey: operator\n  secretKey: " + UUID.randomUUID() + "\n");
        master.launch();
        master.awaitListening();
        Broker slave = members.get(1);
        slave.launch();
        slave.process()
                .await(
                        slave + " is rejected",
                        () -> slave.log().stream().anyMatch(line -> line.contains("No accessKey")));

        BrokerVerdict verdict = new VerdictWatch(stage.tidemark(), master.name())
                .await(
                        "a verdict on both",
                        each -> each.members().size() == 2
                                && (each.verdict() == Verdict.PROTECTED
                                        || each.kind().equals("uncopied")));
        stage.report()
                .require(
                        verdict.verdict() + ": " + verdict.cause(),
                        verdict.cause().contains(trial.side().topic()));
    }

    private static void remoteEscape(Stage stage) throws Exception {
        Replication replication = new Replication.MasterAndSlave(true);
        replication.startStage(stage);
        Side side = stage.side(BrokerKind.PLUGIN);
        side.setForPlugin("enableRemoteEscape", true);
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker master = replicas.awaitMaster();
        side.createTopicAndGroup(master);
        master.admin().send(side.topic(), 0, Map.of(), new byte[1]);
        new ExceptionWatch(stage).expect("enableRemoteEscape", Map.of("remote-escape", List.of()));

        master.kill();
        replicas.awaitClaim(replicas.others(master).get(0));
        master.start();
        stage.report()
                .check(
                        "the history warns of the repeats",
                        () -> Tidemark.awaitValue(
                                "the record",
                                () -> stage
                                        .tidemark()
                                        .client()
                                        .history()
                                        .events(HistoryQuery.ofBroker(master.name()))
                                        .items()
                                        .stream()
                                        .anyMatch(event -> event.reason().startsWith("remote-escape: ")),
                                true));
    }

    private static void nameServers(Stage stage) throws Exception {
        stage.start(1);
        NameServer first = stage.nameServer();
        NameServer second = stage.own(new NameServer(
                new Installation(stage.directory().resolve("second"), Distribution.V5_5, JavaRuntime.current()),
                stage.remoting(),
                Map.of()));
        second.awaitStarted();
        Broker broker = stage.side(BrokerKind.PLUGIN).broker("broker", Distribution.V5_5, JavaRuntime.current());
        broker.set("namesrvAddr", first.address() + ";" + second.address());
        for (Map.Entry<String, NameServer> each :
                Map.of("east", first, "west", second).entrySet()) {
            Broker stock = stage.side(BrokerKind.STOCK).broker(each.getKey(), Distribution.V5_5, JavaRuntime.current());
            stock.set("brokerName", each.getKey());
            stock.set("brokerClusterName", "cluster-" + broker.name());
            stock.set("namesrvAddr", each.getValue().address());
            stock.launch();
        }
        broker.start();

        stage.report()
                .check(
                        "both are listed",
                        () -> Tidemark.awaitValue(
                                "the brokers",
                                () -> stage.tidemark().client().checkBrokers().stream()
                                        .map(BrokerVerdict::broker)
                                        .toList(),
                                List.of(broker.name(), "east", "west")));
    }
}
