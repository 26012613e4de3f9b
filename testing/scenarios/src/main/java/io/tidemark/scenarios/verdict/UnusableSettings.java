package io.tidemark.scenarios.verdict;

import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A broker starts with one mistake in the plug-in's settings after another, and loses its secret while it runs. */
final class UnusableSettings implements Scenario {

    @Override
    public String name() {
        return "unusable-settings";
    }

    @Override
    public String description() {
        return "a broker starts with a missing secret or an invalid setting, and the verdict is not PROTECTED";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        String key = UUID.randomUUID().toString();
        Path accounts = Files.write(
                stage.directory().resolve("accounts.conf"),
                List.of("anonymous.*@*=ADMIN", "brokers.secretKey=" + key, "brokers.brokers=*"));
        stage.tidemark().cluster().killAll();
        stage.tidemark().cluster().set("accountsPath", accounts.toString());
        stage.tidemark().cluster().start();
        stage.allow(PluginWarning.TIMED_OUT_LOAD);
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker broker = side.broker("broker", Distribution.V5_5_1, JavaRuntime.current());
        VerdictWatch verdicts = new VerdictWatch(stage.tidemark(), broker.name());
        Path secret = stage.directory().resolve("secret");
        broker.set("tidemarkAccount", "brokers");
        broker.set("tidemarkSecretKeyFile", secret);

        start(side, broker, "no such file");
        // These nodes would accept a connection without an account.
        stage.report()
                .require(
                        "it has not connected",
                        stage.tidemark().client().checkBrokers().isEmpty());
        Files.writeString(secret, key);
        stage.report().check("it attaches once the file exists", () -> verdicts.awaitProtected(List.of(broker)));
        Files.delete(secret);
        checkVerdict(stage, verdicts, "no such file");
        Files.writeString(secret, "the-secret-of-another-site");
        checkVerdict(stage, verdicts, "wrong secret key");
        Files.writeString(secret, key);
        verdicts.awaitProtected(List.of(broker));

        broker.kill();
        broker.set("tidemarkMode", "ful");
        start(side, broker, "'ful' is invalid");
        Report.requireEqual("the mode", broker.admin().runtimeInfo().getOrDefault("tidemarkMode", ""), "observe");
        checkVerdict(stage, verdicts, "'ful' is invalid");

        broker.kill();
        broker.unset("tidemarkMode");
        broker.set("tidemarkTls", "yes");
        start(side, broker, "'yes' is invalid");
        stage.report()
                .check(
                        "the verdict is UNKNOWN",
                        () -> verdicts.await("UNKNOWN", each -> each.verdict() == Verdict.UNKNOWN));

        broker.kill();
        broker.unset("tidemarkTls");
        broker.set("tidemarkStrict", "yes");
        broker.launch();
        broker.process().awaitExit();
        stage.report()
                .require("an invalid tidemarkStrict stops it", hasLogged(broker, "does not start: tidemarkStrict"));
    }

    private static void start(Side side, Broker broker, String cause) throws IOException {
        broker.launch();
        broker.awaitStarted();
        side.createTopicAndGroup(broker);
        broker.admin().send(side.topic(), 0, Map.of(), new byte[1]);
        broker.admin().queryOffset(side.topic(), side.group(), 0);
        String shown = broker.admin().runtimeInfo().getOrDefault("tidemarkCause", "");
        side.stage()
                .report()
                .require("it serves, with the cause: " + shown, shown.contains(cause) && hasLogged(broker, cause));
    }

    private static boolean hasLogged(Broker broker, String text) {
        return broker.log().stream().anyMatch(line -> line.contains(text));
    }

    private static void checkVerdict(Stage stage, VerdictWatch verdicts, String cause) {
        BrokerVerdict verdict = verdicts.await(cause, each -> each.cause().contains(cause));
        stage.report()
                .require(
                        verdict.cause(),
                        verdict.verdict() == Verdict.UNPROTECTED
                                && verdict.kind().equals("bad-setting"));
    }
}
