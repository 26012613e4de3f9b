package io.tidemark.scenarios.verdict;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;

/** Runs the jar in a broker that calls itself a later release than the newest tested one. */
final class NewerRelease implements Scenario {
    private static final Distribution NEWEST = Distribution.V5_5_1;
    private static final String VERSION_CLASS = "org/apache/rocketmq/common/MQVersion.class";

    @Override
    public String name() {
        return "newer-release";
    }

    @Override
    public String description() {
        return "on a newer RocketMQ, the jar only observes and says so, until that release is allowed by name";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Report report = stage.report();
        Broker broker = stage.side(BrokerKind.PLUGIN).broker("broker", NEWEST, JavaRuntime.current());
        VerdictWatch verdicts = new VerdictWatch(stage.tidemark(), broker.name());

        upgrade(broker, "5.9.0");
        report.check("it only observes", () -> requireObserver(report, broker, verdicts, "5.9.0", false));

        broker.set("tidemarkAllowRelease", "5.9.0");
        report.check("the allowed release is protected", () -> {
            restart(broker);
            verdicts.awaitProtected(List.of(broker));
            Report.requireEqual("the self-test passes", selfTest(broker).isGood(), true);
        });

        upgrade(broker, "5.9.1");
        report.check(
                "the next release is not allowed", () -> requireObserver(report, broker, verdicts, "5.9.1", false));

        broker.set("tidemarkMode", "observe");
        report.check("a pilot stays a pilot", () -> requireObserver(report, broker, verdicts, "5.9.1", true));

        broker.kill();
        broker.unset("tidemarkMode");
        broker.set("tidemarkStrict", true);
        report.check("a strict broker does not start", () -> {
            broker.launch();
            broker.process().awaitExit();
            Report.requireEqual("the log has the remedy", hasLogged(broker, "does not start", "5.9.1"), true);
        });
    }

    private static void requireObserver(
            Report report, Broker broker, VerdictWatch verdicts, String release, boolean isPilot) throws IOException {
        restart(broker);
        Map<String, String> status = broker.admin().runtimeInfo();
        Report.requireEqual("tidemarkMode", status.getOrDefault("tidemarkMode", ""), "observe");
        String cause = status.getOrDefault("tidemarkCause", "");
        report.require("tidemarkCause: " + cause, cause.contains(remedy(release)));
        report.require("the log has the remedy", hasLogged(broker, " WARN ", release));

        BrokerVerdict verdict = verdicts.await(
                "the verdict names " + release, each -> each.cause().contains(release) && each.observing() == isPilot);
        report.require(
                verdict.cause() + " " + verdict.remedy(),
                verdict.verdict() == Verdict.UNPROTECTED
                        && verdict.kind().equals("untested-release")
                        && verdict.remedy().contains(remedy(release)));

        EndedProgram test = selfTest(broker);
        report.require(test.said(), test.isGood() == isPilot && test.said().contains(remedy(release)));
    }

    private static void restart(Broker broker) throws IOException {
        if (broker.isRunning()) {
            broker.kill();
        }
        broker.start();
    }

    private static String remedy(String release) {
        return "tidemarkAllowRelease=" + release;
    }

    private static boolean hasLogged(Broker broker, String text, String release) {
        return broker.log().stream().anyMatch(line -> line.contains(text) && line.contains(remedy(release)));
    }

    private static EndedProgram selfTest(Broker broker) throws IOException {
        return EndedProgram.of(List.of(
                JavaRuntime.current().home().resolve("bin/java").toString(),
                "-jar",
                broker.installation().lib().resolve("tidemark-broker.jar").toString(),
                broker.installation().conf().resolve("broker.conf").toString()));
    }

    /** Puts a class with another version into a directory that precedes the jars on the class path. */
    private static void upgrade(Broker broker, String release) throws IOException {
        Path jar = broker.installation().lib().resolve("rocketmq-common-" + NEWEST.version() + ".jar");
        Path copy = broker.installation().conf().resolve(VERSION_CLASS);
        Files.createDirectories(copy.getParent());
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            String bytes =
                    new String(zip.getInputStream(zip.getEntry(VERSION_CLASS)).readAllBytes(), ISO_8859_1);
            Files.writeString(copy, bytes.replace(constant(NEWEST.version()), constant(release)), ISO_8859_1);
        }
    }

    private static String constant(String release) {
        return "V" + release.replace('.', '_');
    }
}
