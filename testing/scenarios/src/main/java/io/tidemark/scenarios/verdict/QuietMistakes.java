package io.tidemark.scenarios.verdict;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** A broker goes on serving while its secret is rotated, the node's disk is full, or a setting has ended its protection. */
final class QuietMistakes implements Scenario {
    private final String previous = UUID.randomUUID().toString();
    private final String current = UUID.randomUUID().toString();

    @Override
    public String name() {
        return "quiet-mistakes";
    }

    @Override
    public String description() {
        return "the verdict names a previous or revoked secret, a full disk, a timeout in seconds and a misspelt mode";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        stage.allow(PluginWarning.TIMED_OUT_LOAD);
        stage.allow("late-load");
        Report report = stage.report();
        Path accounts = writeAccounts(stage, "brokers.previousSecretKey=" + previous);
        restartNode(stage, "accountsPath", accounts.toString());
        Broker broker = stage.side(BrokerKind.PLUGIN).broker("broker", Distribution.V5_5_1, JavaRuntime.current());
        VerdictWatch verdicts = new VerdictWatch(stage.tidemark(), broker.name());
        Path secret = Files.writeString(stage.directory().resolve("secret"), previous);
        broker.set("tidemarkAccount", "brokers");
        broker.set("tidemarkSecretKeyFile", secret);
        broker.start();
        verdicts.awaitProtected(List.of(broker));

        report.check(
                "the previous secret is named",
                () -> Report.requireEqual("its users", previousUsers(stage), List.of(broker.address())));
        Files.writeString(secret, current);
        report.check(
                "the new secret ends that without a restart",
                () -> Tidemark.awaitValue("its users", () -> previousUsers(stage), List.of()));

        restartNode(stage, "logFreeBytesMin", Long.toString(1L << 40));
        report.check("a full disk has its own remedy", () -> {
            BrokerVerdict verdict =
                    verdicts.await("NO_SPACE", each -> each.cause().contains("NO_SPACE"));
            Report.requireEqual(verdict.remedy(), verdict.remedy().contains("Free disk space"), true);
        });
        restartNode(stage, "logFreeBytesMin", "1048576");

        broker.set("tidemarkAttachTimeoutMillis", 2);
        report.check("a timeout in seconds is unprotected", () -> requireKind(broker, verdicts, "short-timeout"));
        broker.unset("tidemarkAttachTimeoutMillis");
        broker.set("tidemarkmode", "full");
        report.check("a misspelt mode is no pilot", () -> requireKind(broker, verdicts, "bad-setting"));

        Files.writeString(secret, previous);
        writeAccounts(stage, "");
        broker.kill();
        broker.launch();
        report.check(
                "a revoked secret is named with its address",
                () -> report.note(verdicts.await(
                                "a wrong secret", each -> each.cause().matches(".*from 127.0.0.1.*wrong secret key.*"))
                        .cause()));
    }

    private Path writeAccounts(Stage stage, String line) throws IOException {
        return Files.write(
                stage.directory().resolve("accounts.conf"),
                List.of("anonymous.*@*=ADMIN", "brokers.secretKey=" + current, "brokers.brokers=*", line));
    }

    private static void restartNode(Stage stage, String key, String value) {
        LocalCluster nodes = stage.tidemark().cluster();
        nodes.killAll();
        nodes.set(key, value);
        nodes.nodes().forEach(ClusterNode::start);
        nodes.awaitLeader();
    }

    private static List<String> previousUsers(Stage stage) throws TidemarkException {
        return stage.tidemark().client().checkBrokerCoverage().stream()
                .flatMap(check -> check.uncovered().stream())
                .filter(each -> each.kind().equals("previous-secret"))
                .flatMap(each -> each.members().stream())
                .toList();
    }

    private static void requireKind(Broker broker, VerdictWatch verdicts, String kind) throws IOException {
        broker.kill();
        broker.start();
        verdicts.await(kind, each -> each.kind().equals(kind));
    }
}
