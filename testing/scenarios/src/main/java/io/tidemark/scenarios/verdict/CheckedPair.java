package io.tidemark.scenarios.verdict;

import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** A correct master under a controller, and a slave that comes and goes. Each step checks the verdict. Owned by one thread. */
final class CheckedPair {

    private static final String ACCOUNT = "brokers";

    /** A slave waits out an election in Tidemark before it warns. */
    private static final Duration WARNING_TARGET = Duration.ofSeconds(5);

    private final String secret = UUID.randomUUID().toString();
    private final Trial trial;
    private final ElectedPair pair;
    private final Report report;
    private final VerdictWatch verdicts;

    /** Starts a node with accounts, and the master. */
    CheckedPair(Stage stage) throws IOException {
        Replication.Controller controller = Replication.Controller.withDefaultIntervals(Distribution.V5_3);
        controller.startStage(stage);
        report = stage.report();
        trial = new Trial(stage.side(BrokerKind.PLUGIN));
        pair = new ElectedPair(trial, controller);
        verdicts = new VerdictWatch(stage.tidemark(), pair.master().name());
        Path accounts = Files.write(
                stage.directory().resolve("accounts.conf"),
                List.of(
                        "anonymous.*@*=ADMIN",
                        ACCOUNT + ".secretKey=" + secret,
                        ACCOUNT + ".brokers=" + pair.master().name()));
        LocalCluster nodes = stage.tidemark().cluster();
        nodes.killAll();
        nodes.set("accountsPath", accounts.toString());
        nodes.start();
        Mistake.correct(pair.master(), stage.tidemark(), ACCOUNT, secret);
        pair.beginAlone(Trial.EARLY);
        // Without the relay, which would hide the slave's address from the master.
        pair.master().admin().advertiseReplicationPort(pair.master().replicationPort());
    }

    void checkAlone(String label) throws InterruptedException {
        follow(label, Instant.now(), "judged by its restart", () -> verdicts.awaitProtected(List.of(pair.master())));
    }

    void startSlaveWith(Mistake mistake) throws IOException, InterruptedException {
        Broker slave = pair.slave();
        Mistake.correct(slave, trial.tidemark(), ACCOUNT, secret);
        mistake.make(slave, trial.tidemark());
        Instant started = startSlave();
        if (!mistake.warning.isEmpty()) {
            report.check(mistake + ": broker.log and brokerStatus have the cause", () -> {
                slave.process()
                        .await(
                                slave + " warns of " + mistake.warning,
                                () -> cause(slave).contains(mistake.warning)
                                        && slave.log().stream()
                                                .anyMatch(line -> line.contains(" WARN ")
                                                        && line.contains(" - tidemark:")
                                                        && line.contains(mistake.warning)));
                report.delay(mistake + ": the warning", Duration.between(started, Instant.now()), WARNING_TARGET);
                report.note("tidemarkCause: " + cause(slave));
            });
        }
        follow(mistake.toString(), started, mistake.cause, () -> await(mistake.verdict, mistake.kind));
    }

    void startCorrectSlave() throws IOException, InterruptedException {
        Mistake.correct(pair.slave(), trial.tidemark(), ACCOUNT, secret);
        follow(
                "correct",
                startSlave(),
                "Every slave",
                () -> verdicts.awaitProtected(List.of(pair.master(), pair.slave())));
        report.check(
                "correct: brokerStatus has no cause",
                () -> Report.requireEqual("tidemarkCause", cause(pair.slave()), "none"));
    }

    void killSlave() throws InterruptedException {
        pair.slave().kill();
        follow("slave killed", Instant.now(), "has vanished", () -> await(Verdict.UNKNOWN, "vanished"));
    }

    /** Kills the master just after progress that RocketMQ has not copied to the slave. */
    void failOver() throws IOException, InterruptedException {
        pair.awaitInSync();
        pair.awaitOffsetCopy();
        trial.advance(pair.master(), Trial.LATE);
        Tally tally = trial.finish(pair.failOver()).tally();
        report.require(
                "the failover repeats %d messages, and skips %d".formatted(tally.duplicates(), tally.skipped()),
                tally.duplicates() == 0 && tally.skipped() == 0);
        follow("master killed", Instant.now(), pair.slave().address(), () -> await(Verdict.UNKNOWN, "vanished"));
    }

    void retire() {
        brokers("retire", "--execute").requireSuccess();
    }

    /** Returns the time at which the slave had started. */
    private Instant startSlave() throws IOException {
        pair.slave().launch();
        pair.slave().awaitStarted();
        return Instant.now();
    }

    private BrokerVerdict await(Verdict expected, String kind) {
        return verdicts.await(
                "two members give " + expected + " " + kind,
                verdict -> verdict.verdict() == expected
                        && verdict.kind().equals(kind)
                        && verdict.members().size() == 2);
    }

    /** Times the wait for a verdict, and checks that the command line then shows it with the expected cause. */
    private void follow(String label, Instant changed, String cause, Supplier<BrokerVerdict> wait)
            throws InterruptedException {
        report.check(label + ": brokers check has the verdict, its cause and its exit code", () -> {
            BrokerVerdict verdict = wait.get();
            report.delay(
                    (label + ": " + verdict.verdict() + " " + verdict.kind()).strip(),
                    Duration.between(changed, Instant.now()),
                    VerdictWatch.FOLLOW_TARGET);
            boolean isProtected = verdict.verdict() == Verdict.PROTECTED;
            Report.requireEqual("the remedy is empty", verdict.remedy().isEmpty(), isProtected);
            EndedProgram check = brokers("check", "--output=table");
            Report.requireEqual("the exit code after " + check.said(), check.code(), isProtected ? 0 : 1);
            List<String> parts = verdict.kind().equals("observing")
                    ? List.of("OBSERVING", "not protected yet", "tidemarkMode=full")
                    : List.of(verdict.verdict().name(), cause, verdict.remedy());
            for (String part : parts) {
                Report.requireEqual(
                        "'" + part + "' is in " + check.said(),
                        check.said().replaceAll("\\s+", " ").contains(part),
                        true);
            }
        });
    }

    private EndedProgram brokers(String command, String option) {
        return EndedProgram.of(List.of(
                Machine.tree().resolve("scripts/tidemark").toString(),
                "brokers",
                command,
                pair.master().name(),
                option,
                "--server=" + trial.tidemark().servers()));
    }

    private static String cause(Broker broker) throws IOException {
        return broker.admin().runtimeInfo().getOrDefault("tidemarkCause", "");
    }
}
