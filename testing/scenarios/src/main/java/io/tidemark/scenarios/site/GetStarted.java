package io.tidemark.scenarios.site;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.site.Hosts.requireText;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Mqadmin;
import io.tidemark.scenarios.run.Recipe;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.ShownOutput;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Runs every command of {@code docs/get-started.md} on a master and a slave under traffic, and checks the output that it shows. */
public final class GetStarted implements Scenario {

    @Override
    public String name() {
        return "get-started";
    }

    @Override
    public String description() {
        return "the guide: a scan, three nodes, the full mode, a failover, a new RocketMQ, backing out, and a pilot afterwards";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Walk walk = new Walk(stage, new Recipe("get-started.md"));
        walk.scan();
        walk.installThreeNodes();
        walk.protect();
        walk.rehearse();
        walk.upgradeRocketMq();
        walk.backOut();
        walk.secondPilot();
    }

    /** Runs every command of {@code docs/pilot.md}. */
    public static final class Pilot implements Scenario {
        @Override
        public String name() {
            return "pilot-guide";
        }

        @Override
        public String description() {
            return "the guide to a pilot: one node, the report, three nodes, and the full mode";
        }

        @Override
        public void run(Stage stage) throws Exception {
            Walk walk = new Walk(stage, new Recipe("pilot.md"));
            walk.pilot();
            walk.grow("member join");
            walk.protect();
        }
    }

    /** Runs the guide's rollout and back-out on RocketMQ 5.5.0, whose slaves copy no offsets. */
    public static final class WithoutCopies implements Scenario {
        @Override
        public String name() {
            return "get-started-5.5.0";
        }

        @Override
        public String description() {
            return "the guide with a POP group and a slave that lacks offsets: the check fails, and its remedy prevents the repeats";
        }

        @Override
        public void run(Stage stage) throws Exception {
            Recipe guide = new Recipe("get-started.md");
            Walk walk = new Walk(stage, guide, Distribution.V5_5, Protocol.POP);
            walk.hosts.desk().run(guide.next("scan").replaceFirst("\n.* scan .*", ""));
            guide.nextOutput();
            walk.installThreeNodes();
            Mqadmin mqadmin = new Mqadmin(stage.side(BrokerKind.STOCK), Platform.V5_5);
            walk.rollWithoutCopies("rollout", walk.next("--mode full"), walk.gate, mqadmin);
            walk.hosts.node(1).run("tidemark brokers check --wait 5m");
            walk.hosts.node(1).run(walk.backOutGate());
            walk.rollWithoutCopies("back-out", guide.find("\n(sudo [^\n]* --undo)"), walk.backOutGate(), mqadmin);
        }
    }

    /** Runs the blocks of a guide, without the steps of other pages. */
    static void follow(Stage stage, Recipe guide) throws Exception {
        Walk walk = new Walk(stage, guide);
        walk.pilot();
        walk.grow("member promote");
        walk.protect();
        walk.rehearse();
        walk.backOut();
    }

    private interface Step {
        void run(LinkedRocketMq home) throws Exception;
    }

    private static final class Walk {
        private final Recipe guide;
        private final Report report;
        private final Hosts hosts;
        private final ReplicaSet replicas;
        private final Traffic traffic;
        private final String brokerName;
        private final List<LinkedRocketMq> homes = new ArrayList<>();
        private String install = "";
        private String gate = "";
        private final String nameServer;

        Walk(Stage stage, Recipe guide) throws Exception {
            this(stage, guide, Distribution.V5_3, Protocol.PULL);
        }

        Walk(Stage stage, Recipe guide, Distribution release, Protocol protocol) throws Exception {
            this.guide = guide;
            report = stage.report();
            hosts = Hosts.boot(stage);
            Replication.Controller replication = Replication.Controller.onFreePort(false);
            stage.launchNameServer(release, replication.nameServerSettings());
            stage.nameServer().awaitStarted();
            nameServer = stage.nameServer().address();
            while (homes.size() < 2) {
                homes.add(new LinkedRocketMq(stage, "broker-stock", release));
            }
            List<Broker> members = homes.stream().map(LinkedRocketMq::broker).toList();
            members.forEach(replication::configure);
            members.forEach(member -> member.set("timerWheelEnable", protocol == Protocol.POP));
            replicas = new ReplicaSet(stage.side(BrokerKind.STOCK), replication, members);
            members.forEach(Broker::keepSettingsFile);
            brokerName = replicas.awaitMaster().name();
            traffic = replicas.traffic(replicas.awaitMaster(), protocol);
            traffic.start();
        }

        void scan() throws InterruptedException {
            String command = next("scan")
                    .replaceFirst("[0-9.]+:9876", nameServer)
                    .replace("bin/tidemark scan", "bin/tidemark scan --duration 15s");
            compare("scan", guide.nextOutput(), hosts.desk().run(command));
        }

        void installThreeNodes() throws InterruptedException {
            follow(hosts.desk(), "bin/site");
            String installNode = next("n1/install");
            compare("n1/install", guide.nextOutput(), hosts.install(1, installNode));
            hosts.install(2, installNode);
            hosts.install(3, installNode);
            follow(hosts.node(1), "cluster form");
            gate = guide.find("`(sudo tidemark brokers check [^`]*--allow-observing[^`]*)`")
                    .replace("broker-a", brokerName);
        }

        void pilot() throws Exception {
            report.note("the brokers run, and the guide begins");
            follow(hosts.desk(), "bin/site");
            String form = next("cluster form");
            compare("cluster form", guide.nextOutput(), hosts.install(1, form));
            install = next("brokers/install");
            ShownOutput installed = guide.nextOutput();
            report.check(
                    "a file that the running broker does not use is refused",
                    () -> requireText(
                            run(
                                    homes.get(0),
                                    "cp /opt/rocketmq/conf/{broker,unused}.conf; ! "
                                            + install.replace("broker.conf", "unused.conf")),
                            "broker.conf with -c"));
            report.check(
                    "a second run asks for the restart too",
                    () -> requireText(runTwice(homes.get(0), install), "Now restart the broker"));
            gate = next("--allow-observing");
            for (String output : roll(home -> compare("brokers/install", installed, run(home, install)), gate)) {
                compare("--allow-observing", guide.nextOutput(), output);
            }
            String figures = follow(hosts.node(1), "brokers report");
            report.check(
                    "the gate has passed after each restart, and the broker observes",
                    () -> List.of("OBSERVING", "allAckInSyncStateSet=false", "too early")
                            .forEach(text -> requireText(figures, text)));
        }

        void grow(String join) throws InterruptedException {
            follow(hosts.desk(), "bin/site");
            String installNode = next("n1/install");
            hosts.install(1, installNode);
            compare("n2/install", guide.nextOutput(), hosts.install(2, installNode));
            hosts.install(3, installNode);
            follow(hosts.node(1), join);
            report.check("the cluster has three nodes, and the broker observes without a restart", () -> {
                requireText(hosts.node(3).run("tidemark cluster status"), "FOLLOWER");
                requireText(hosts.node(3).run(gate), "OBSERVING");
            });
            report.check("no node has logged an error", hosts::requireNoErrors);
        }

        void protect() throws Exception {
            String full = next("--mode full");
            install = full.replace(" --mode full", "");
            ShownOutput installed = guide.nextOutput();
            roll(
                    home -> {
                        compare("--mode full", installed, run(home, full));
                        // An operator drains the broker, which makes RocketMQ write its settings file.
                        home.broker().admin().updateSetting("brokerPermission", 4);
                        home.broker().admin().updateSetting("brokerPermission", 6);
                    },
                    gate);
            String verdict = follow(hosts.node(1), "brokers check");
            report.check("the broker is protected", () -> requireText(verdict, "PROTECTED"));
            report.check(
                    "a broker that runs with the jar needs no restart",
                    () -> requireText(runTwice(homes.get(0), full), "needs no restart"));
        }

        void rehearse() throws Exception {
            Broker master = replicas.awaitMaster();
            traffic.awaitFlow();
            traffic.killWith(master);
            Broker successor = replicas.awaitMasterAmong(replicas.others(master));
            traffic.consumer().start();
            replicas.startKilledMembers();
            String result = follow(hosts.node(1), "brokers history");
            report.check("the history has the failover", () -> requireText(result, "avoided"));
            replicas.awaitReplicated(successor);
            report.require("no message was skipped", traffic.drain(successor).skipped() == 0);
            traffic.producer().start();
        }

        void upgradeRocketMq() throws Exception {
            Recipe page = new Recipe("operating/upgrade.md");
            String check = page.find("After each start, run `(.*?)`").replace("NAME", brokerName);
            roll(
                    home -> {
                        home.broker().stop();
                        home.upgrade(Distribution.V5_5_1, page.find("```\n(NEW=.*?)```"));
                    },
                    check);
            report.check(
                    "the new RocketMQ is protected without its old directory",
                    () -> requireText(hosts.node(1).run(check), Distribution.V5_5_1.version()));
        }

        void backOut() throws Exception {
            String undo = next("--undo");
            ShownOutput removed = guide.nextOutput();
            Broker master = replicas.awaitMaster();
            roll(
                    home -> {
                        if (home.broker().equals(master)) {
                            report.note(hosts.node(1).run(backOutGate()));
                        }
                        compare("--undo", removed, run(home, undo));
                    },
                    "");
            follow(hosts.node(1), "brokers forget");
            report.require(
                    "no broker is left to raise an alert",
                    hosts.node(1).tryRun("tidemark brokers check").code() == 5);
            requireEqual("the blocks that did not run", guide.remaining(), List.of());
        }

        String backOutGate() throws IOException {
            return new Recipe("get-started.md")
                    .find("`(sudo tidemark brokers check [^`]*--before-restart[^`]*)`")
                    .replace("broker-a", brokerName);
        }

        /** Changes the slave and then the master. In between, it follows the remedy that the failed check prints. */
        void rollWithoutCopies(String title, String change, String check, Mqadmin mqadmin) throws Exception {
            Broker master = replicas.awaitMaster();
            homes.sort(Comparator.comparing(home -> home.broker().equals(master)));
            Broker slave = homes.get(0).broker();
            int repeatedBefore = repeated();
            run(homes.get(0), change);
            restart(slave);
            EndedProgram refusal = hosts.node(1).tryRun(check);
            report.note("the check printed:\n" + refusal.said());
            List<String[]> commands = refusal.said()
                    .lines()
                    .filter(line -> line.contains("sh bin/mqadmin "))
                    .map(line -> line.replaceFirst(".*sh bin/mqadmin ", "").split(" ", -1))
                    .toList();
            boolean isRefused = refusal.code() == 1 && commands.size() == 4;
            report.require(title + ": the check fails, and names the remedy", isRefused);
            if (isRefused) {
                mqadmin.run(commands.get(0));
                mqadmin.run(commands.get(1));
                Thread.sleep(Duration.ofMinutes(1).toMillis());
                slave.stop();
                Path file = Path.of("config/consumerOffset.json");
                run(
                        homes.get(0),
                        "cp " + homes.get(1).store().resolve(file) + " "
                                + homes.get(0).store().resolve(file));
                replicas.startKilledMembers();
                report.note(hosts.node(1).run(check));
            }
            replicas.awaitReplicated(master);
            run(homes.get(1), change);
            restart(master);
            if (isRefused) {
                mqadmin.run(commands.get(2));
                mqadmin.run(commands.get(3));
            }
            replicas.awaitReplicated(replicas.awaitMaster());
            traffic.awaitFlow();
            Tally tally = traffic.drain(replicas.awaitMaster());
            int repeated = repeated() - repeatedBefore;
            report.require(title + ": " + tally.skipped() + " messages were skipped", tally.skipped() == 0);
            report.require(
                    title + ": " + repeated + " messages were repeated, at most a second's",
                    repeated <= Producer.MESSAGES_PER_SECOND);
            traffic.producer().start();
        }

        private int repeated() throws IOException {
            List<Long> consumed = traffic.consumer().journal().consumed();
            return consumed.size() - Set.copyOf(consumed).size();
        }

        private void restart(Broker broker) throws Exception {
            broker.stop();
            replicas.startKilledMembers();
        }

        void secondPilot() throws Exception {
            roll(home -> run(home, install), gate);
            report.check(
                    "a second pilot observes", () -> requireText(hosts.node(1).run(gate), ": OBSERVING"));
        }

        /** Runs the next block, compares its output with the guide's, and returns the output. */
        private String follow(Host host, String expected) throws InterruptedException {
            String output = host.run(next(expected));
            compare(expected, guide.nextOutput(), output);
            return output;
        }

        /** Also logs the whole output, from which the guide's blocks are copied. */
        private void compare(String command, ShownOutput shown, String output) throws InterruptedException {
            String printed = output.replace(brokerName, "broker-a");
            report.note(command + " printed:\n" + printed);
            if (!shown.text().isEmpty()) {
                report.check("the guide shows what " + command + " prints", () -> shown.requireIn(printed));
            }
        }

        private String run(LinkedRocketMq home, String commands) {
            return home.run(hosts.written(""), commands);
        }

        /** Returns the output of the second run. */
        private String runTwice(LinkedRocketMq home, String commands) {
            run(home, commands);
            return run(home, commands);
        }

        /** Runs a step on the slave and then on the master. A restart and the check follow each. Returns the checks' outputs. */
        private List<String> roll(Step step, String check) throws Exception {
            List<String> outputs = new ArrayList<>();
            Broker master = replicas.awaitMaster();
            homes.sort(Comparator.comparing(home -> home.broker().equals(master)));
            for (LinkedRocketMq home : homes) {
                step.run(home);
                restart(home.broker());
                outputs.add(hosts.node(1).run(check));
                replicas.awaitReplicated(replicas.awaitMaster());
            }
            return outputs;
        }

        private String next(String expected) {
            return hosts.localize(guide.next(expected)).replace("broker-a", brokerName);
        }
    }
}
