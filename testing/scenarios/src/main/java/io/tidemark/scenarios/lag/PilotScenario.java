package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.atomic.AtomicLong;

/** A pilot on one of two brokers, whose operator misspells the mode's key and lists only one node. */
final class PilotScenario implements Scenario {
    @Override
    public String name() {
        return "pilot";
    }

    @Override
    public String description() {
        return "a misspelt observe mode, one listed node, a broker without the jar, and the report";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(3);
        Broker observer = broker(stage, "broker-a", Distribution.V5_5);
        observer.installPlugin();
        observer.set(
                "tidemarkServers", stage.tidemark().cluster().nodes().get(0).address());
        observer.set("tidmarkMode", "observe");
        observer.start();
        broker(stage, "broker-b", Distribution.V4_9).start();
        GroupStage groups = new GroupStage(stage, observer);
        groups.create("billing", 1, 100, 0);

        stage.report().check("the misspelt key observes, and the check names it and the single node", () -> {
            String check = run(groups, "brokers check broker-a --allow-observing --wait 1m", 0);
            requireTexts(
                    check,
                    "broker-a: OBSERVING",
                    "tidmarkMode is not a setting",
                    "leads to only one of Tidemark's nodes");
        });
        stage.report().check("the other broker is not covered", () -> {
            Tidemark.awaitValue(
                    "the brokers",
                    () -> stage.tidemark().client().checkBrokers().size(),
                    2);
            requireTexts(run(groups, "brokers check --allow-observing", 1), "broker-b: NOT COVERED");
        });
        stage.report().check("the report has the group at stake, and what a restart would have gained", () -> {
            AtomicLong offset = new AtomicLong();
            Tidemark.awaitValue(
                    "a group at stake",
                    () -> {
                        observer.admin().pull("billing", "billing", 0, offset.incrementAndGet() % 100, 1, true);
                        Stake stake = stage.tidemark()
                                .client()
                                .checkBrokerCoverage()
                                .get(0)
                                .stake();
                        return stake != null && !stake.groups().isEmpty();
                    },
                    true);
            observer.kill();
            observer.start();
            Tidemark.awaitValue(
                    "the restart", () -> run(groups, "brokers report", 0).contains("would have avoided"), true);
            requireTexts(
                    run(groups, "brokers report", 0),
                    "broker-b NOT COVERED",
                    "billing broker-a",
                    "broker-a restarted at");
        });
        stage.report().check("a retired broker stays out, and the member remembers that", () -> {
            run(groups, "brokers retire broker-b --execute", 0);
            run(groups, "brokers check --allow-observing --wait 1m", 0);
            groups.requireDescription("billing", "broker-b has no plug-in");
            Tidemark.awaitValue("the file", () -> Files.exists(observer.store().resolve("tidemark.retired")), true);
        });
        stage.report().check("a broker that backs out does not become not covered", () -> backOut(stage, groups));
    }

    private static void backOut(Stage stage, GroupStage groups) throws Exception {
        Broker leaving = broker(stage, "broker-c", Distribution.V5_5);
        leaving.start();
        Tidemark.awaitValue(
                "the brokers", () -> stage.tidemark().client().checkBrokers().size(), 2);
        leaving.kill();
        leaving.installPlugin();
        leaving.set("tidemarkServers", stage.tidemark().servers());
        leaving.start();
        leaving.stop();
        leaving.removePlugin();
        leaving.start();

        run(groups, "brokers forget broker-c --execute", 0);

        run(groups, "brokers check --allow-observing --wait 10s", 0);
    }

    static Broker broker(Stage stage, String name, Distribution release) throws IOException {
        JavaRuntime java = release == Distribution.V4_9 ? JavaRuntime.find(8) : JavaRuntime.current();
        Installation installation = new Installation(stage.directory().resolve(name), release, java);
        Broker broker = stage.own(new Broker(installation, name, stage.nameServer(), stage.remoting()));
        broker.set("brokerClusterName", "shop");
        return broker;
    }

    /** Returns what a command has printed, on one line. */
    static String run(GroupStage groups, String arguments, int exitCode) throws IOException, InterruptedException {
        return groups.tools()
                .shell("tidemark " + arguments + " 2>&1", exitCode)
                .out()
                .replaceAll("\\s+", " ");
    }

    private static void requireTexts(String printed, String... texts) {
        for (String text : texts) {
            requireEqual("'" + text + "' in " + printed, printed.contains(text), true);
        }
    }
}
