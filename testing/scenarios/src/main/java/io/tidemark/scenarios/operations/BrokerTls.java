package io.tidemark.scenarios.operations;

import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.wire.CertificateAuthority;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The command line asks a broker whose certificates are made as in RocketMQ's guide: only a CN, and keys encrypted with RC4. */
public final class BrokerTls implements Scenario {

    @Override
    public String name() {
        return "broker-tls";
    }

    @Override
    public String description() {
        return "a reset to the end, on a broker that enforces TLS and requires a client certificate";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Trial trial = new Trial(stage.side(BrokerKind.PLUGIN));
        Broker broker = trial.begin(Trial.EARLY);
        Path files = stage.directory().resolve("tls");
        CertificateAuthority authority = CertificateAuthority.create(files);
        IdentityFiles own = authority.issue("server").own();
        authority.issue("client");
        broker.stop();
        Stream.of(
                        "test.mode.enable=false",
                        "server.mode=enforcing",
                        "server.need.client.auth=require",
                        "server.authClient=true",
                        "server.certPath=" + own.certificate(),
                        "server.keyPath=" + own.key(),
                        "server.trustCertPath=" + authority.certificate())
                .forEach(setting -> broker.addJvmOption("-Dtls." + setting));
        broker.launch();
        broker.awaitListening();
        new VerdictWatch(stage.tidemark(), broker.name()).awaitProtected(List.of(broker));

        String reset =
                "'%s/scripts/tidemark' offsets reset --server %s -g %s -t %s --to-latest --execute --broker-tls-ca ca.crt"
                        .formatted(
                                Machine.tree(),
                                stage.tidemark().servers(),
                                trial.side().group(),
                                trial.side().topic());
        String advice = run(files, "! " + reset);
        stage.report()
                .require(
                        "without a certificate: " + advice,
                        advice.contains("--broker-tls-cert") && !advice.contains("node"));
        run(
                files,
                "echo sesame >password; openssl pkcs8 -topk8 -v1 PBE-SHA1-RC4-128 -provider legacy -provider default"
                        + " -passout file:password -in client.key -out encrypted.key; "
                        + reset
                        + " --broker-tls-cert client.crt --broker-tls-key encrypted.key --broker-tls-password-file password");
        trial.check("with one, the group is at the end", () -> trial.awaitInTidemark(broker, Trial.MESSAGES));
    }

    private static String run(Path directory, String commands) {
        return EndedProgram.in(directory, List.of("bash", "-ec", commands)).requireSuccess();
    }
}
