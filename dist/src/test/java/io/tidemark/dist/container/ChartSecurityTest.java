package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.core.tls.Identity;
import io.tidemark.core.tls.IdentityFiles;
import io.tidemark.core.tls.PemFile;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.SignatureException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The certificates and accounts that the chart generates, and the checks that keep brokers connected. */
@Tag("slow")
class ChartSecurityTest {

    private static final String NODES = "StatefulSet";
    private static final String UPGRADE = "--is-upgrade";
    private static final String OPEN = "--set=allowAnyoneToChangeOffsets=true";
    private static final String PREPARE = OPEN + ",prepareToClose=true";
    private static final String CLIENT = "tidemark-generated-tls-client";
    private static final String RAFT = "tidemark-generated-tls-raft";
    private static final String ACCOUNTS = "tidemark-generated-accounts";
    private static final String BROKER = "tidemark-broker";

    /** What "helm upgrade --reuse-values" makes of the defaults of 0.8.0. */
    private static final String REUSED = "--set=accounts.http=false,allowAnyoneToChangeOffsets=null,"
            + "prepareToClose=null,useExistingSecrets=null,lockOutClients=null";

    @TempDir
    Path directory;

    private KubernetesApi api;

    @BeforeEach
    void startApi() throws IOException {
        api = new KubernetesApi(directory);
        Tools.assumeInstalled("helm");
    }

    @AfterEach
    void stopApi() {
        api.close();
    }

    @Test
    void aDefaultInstallationClosesAllPorts() {
        Release release = api.apply();

        assertThat(release.environment(NODES, "tidemark-0"))
                .containsEntry("TIDEMARK_TLS_SERVER_MODE", "enforcing")
                .containsEntry("TIDEMARK_TLS_RAFT_ENABLE", "true")
                .containsEntry("TIDEMARK_TLS_HTTP_ENABLE", "true")
                .containsKey("TIDEMARK_ACCOUNTS_PATH")
                .doesNotContainKey("TIDEMARK_ALLOW_ANYONE_TO_CHANGE_OFFSETS");
        assertThat(release.container(NODES).findValuesAsText("scheme")).containsOnly("HTTPS");
        assertThat(file(release, ACCOUNTS, "accounts.conf").lines().filter(line -> !line.contains(".secretKey=")))
                .containsExactlyInAnyOrder("ops.*@*=ADMIN", "backup.*@*=GET", "monitor.*@*=GET", "broker.brokers=*");
    }

    @Test
    void aNodeCanReadItsKeysAndEachPortHasItsOwnCa() throws Exception {
        Release release = api.apply();

        PublicKey clientCa = PemFile.read(saved(release, CLIENT, "ca.crt"))
                .certificates()
                .get(0)
                .getPublicKey();
        identity(release, CLIENT).chain().get(0).verify(clientCa);
        Identity raft = identity(release, RAFT);
        assertThatThrownBy(() -> raft.chain().get(0).verify(clientCa)).isInstanceOf(SignatureException.class);
    }

    @Test
    void eachPodGetsOnlyItsOwnCredentials() {
        Release release = api.apply("--set=backup.claimName=saved,serviceMonitor.enabled=true");

        assertThat(release.pod(NODES).findValuesAsText("secretName")).containsOnly(CLIENT, RAFT, ACCOUNTS);
        assertThat(release.secrets().get(CLIENT)).containsOnlyKeys("ca.crt", "tls.crt", "tls.key");
        assertThat(release.pod("Job").path("volumes").findValuesAsText("key")).containsOnly("ca.crt", "admin.secret");
        assertThat(release.only("CronJob").findValuesAsText("key")).containsOnly("ca.crt", "backup.secret");
        assertThat(release.secrets().get(BROKER)).containsOnlyKeys("ca.crt", "broker.secret");
        assertThat(file(release, BROKER, "ca.crt")).isEqualTo(file(release, CLIENT, "ca.crt"));
        assertThat(release.only("ServiceMonitor").findValue("basicAuth").findValuesAsText("name"))
                .containsOnly("tidemark-monitor");
        assertThat(file(release, ACCOUNTS, "accounts.conf").lines())
                .contains(
                        "ops.secretKey=" + file(release, ACCOUNTS, "admin.secret"),
                        "backup.secretKey=" + file(release, ACCOUNTS, "backup.secret"),
                        "broker.secretKey=" + file(release, BROKER, "broker.secret"),
                        "monitor.secretKey=" + file(release, "tidemark-monitor", "password"));
    }

    /** "helm install --debug" prints all that is rendered, and the release's record stores it. */
    @Test
    void noRenderHasAKey() {
        assertThat(rendered()).doesNotContain("kind: Secret");
        Release release = api.apply();
        api.delete("Secret", CLIENT);
        api.delete("Secret", BROKER);

        String renewal = rendered(UPGRADE);

        assertThat(renewal).doesNotContain("kind: Secret", file(release, BROKER, "broker.secret"));
        release.all("Secret").stream()
                .flatMap(secret -> secret.path("data").valueStream())
                .forEach(data -> assertThat(renewal).doesNotContain(data.asText()));
    }

    @Test
    void noLaterRenderTouchesTheSecrets() {
        assertThat(api.apply().secrets()).isNotEmpty();

        assertThat(rendered(UPGRADE)).doesNotContain("kind: Role");
        assertThat(api.apply(UPGRADE, "--set=replicas=5").secrets()).isEmpty();
        uninstallAndKeepVolumes();
        assertThat(api.apply().secrets()).isEmpty();
    }

    @Test
    void aDeletedCertificateIsIssuedAgainByTheSameCa() {
        Release first = api.apply();
        api.delete("Secret", CLIENT);

        Release renewed = api.apply(UPGRADE);

        assertThat(renewed.secrets()).containsOnlyKeys(CLIENT);
        assertThat(file(renewed, CLIENT, "ca.crt")).isEqualTo(file(first, CLIENT, "ca.crt"));
        assertThat(file(renewed, CLIENT, "tls.key")).isNotEqualTo(file(first, CLIENT, "tls.key"));
    }

    @Test
    void aChangedSecretKeyReachesTheBrokersSecret() {
        api.apply();
        putAccounts(ACCOUNTS, "broker.previousSecretKey=old\nbroker.secretKey = new=key # rotated\n");

        assertThat(file(api.apply(UPGRADE), BROKER, "broker.secret")).isEqualTo("new=key");
    }

    @Test
    void theOperatorsOwnBrokerSecretStays() {
        putAccounts(BROKER, "anything");

        assertThat(api.apply().secrets()).containsKey(ACCOUNTS).doesNotContainKey(BROKER);
    }

    @Test
    void lostSecretsAreReplacedOnlyOnRequest() {
        api.apply();
        api.delete("Secret", ACCOUNTS);

        assertThat(failure(UPGRADE)).contains(ACCOUNTS + ", which no longer exists");
        assertThat(api.apply(UPGRADE, "--set=lockOutClients=true").secrets()).containsKeys(ACCOUNTS, BROKER);
    }

    @Test
    void aRenderThatCannotSeeTheClusterMakesNoSecret() {
        Path chart = Path.of(Release.CHART);
        EndedProgram helm = EndedProgram.of(Release.plainCommand(chart));

        assertThat(helm.code()).isNotZero();
        assertThat(helm.said()).contains("useExistingSecrets=true", "allowAnyoneToChangeOffsets=true");
        for (String values : List.of("--set=useExistingSecrets=true", OPEN, Release.SECURED)) {
            assertThat(Tools.run(Release.plainCommand(chart, values))).doesNotContain("kind: Secret");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas=3                                    | accounts and without TLS on the client port and without TLS on the Raft port
            accounts.secretName=a                         | TLS on the client port and without TLS on the Raft port
            tls.client.secretName=c,tls.raft.secretName=r | accounts
            tls.client.secretName=c,accounts.secretName=a | TLS on the Raft port
            """)
    void theUpgradeOfAnOpenReleaseFailsFirstAndCanStayAsItIs(String values, String missing) {
        JsonNode pod = api.apply(OPEN, "--set=" + values).pod(NODES);

        assertThat(failure(UPGRADE, REUSED, "--set=" + values))
                .contains("run without " + missing + ".", "allowAnyoneToChangeOffsets=true\n", "prepareToClose=true");
        Release open = api.apply(UPGRADE, REUSED, OPEN, "--set=" + values);
        assertThat(open.pod(NODES)).isEqualTo(pod);
        assertThat(open.secrets()).isEmpty();
    }

    @Test
    void anInstallationOnTheVolumesOfAnOpenReleaseFailsFirst() {
        api.apply(OPEN);
        uninstallAndKeepVolumes();

        assertThat(failure()).contains("allowAnyoneToChangeOffsets=true\n", "prepareToClose=true");
    }

    @Test
    void anOpenReleaseAdmitsEveryoneUntilItsAnonymousAccountIsGone() {
        api.apply(OPEN);

        Release prepared = api.apply(UPGRADE, REUSED, PREPARE);

        assertThat(prepared.environment(NODES, "tidemark-0")).containsEntry("TIDEMARK_TLS_SERVER_MODE", "permissive");
        assertThat(failure(UPGRADE)).contains("the line anonymous.*@*=ADMIN in the Secret " + ACCOUNTS);
        putAccounts(
                ACCOUNTS,
                file(prepared, ACCOUNTS, "accounts.conf").replace("anonymous.*@*=ADMIN", "anonymous.*@*=GET"));
        Release closed = api.apply(UPGRADE);
        assertThat(closed.environment(NODES, "tidemark-0")).containsEntry("TIDEMARK_TLS_SERVER_MODE", "enforcing");
        assertThat(closed.secrets()).isEmpty();
    }

    @Test
    void preparingToCloseWeakensNoPort() {
        api.apply(OPEN, "--set=tls.client.secretName=c");

        assertThat(api.apply(UPGRADE, PREPARE, "--set=tls.client.secretName=c").environment(NODES, "tidemark-0"))
                .containsEntry("TIDEMARK_TLS_SERVER_MODE", "enforcing");
    }

    @Test
    void theSecretsOfAnEarlierRevisionDoNotCloseAnOpenRelease() {
        api.apply();
        api.apply(UPGRADE, OPEN, "--set=lockOutClients=true");

        assertThat(failure(UPGRADE)).contains("would cut the brokers off");
        assertThat(failure(UPGRADE, PREPARE)).contains("Add the line anonymous.*@*=ADMIN");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                Release.SECURED,
                "--set=tls.client.secretName=c,tls.raft.secretName=r,tls.client.requireCertificate=true",
                "--set=tls.client.secretName=c,tls.raft.secretName=r,tls.http.secretName=c,accounts.secretName=a"
            })
    void aClosedReleaseKeepsItsOwnSecrets(String values) {
        JsonNode volumes = api.apply(OPEN, values).pod(NODES).path("volumes");

        Release upgraded = api.apply(UPGRADE, REUSED, values);

        assertThat(upgraded.pod(NODES).path("volumes")).isEqualTo(volumes);
        assertThat(upgraded.secrets()).isEmpty();
    }

    @Test
    void anUpgradeThatForgetsItsValuesFails() {
        api.apply(Release.SECURED);

        assertThat(failure(UPGRADE)).contains("Set accounts.secretName=accounts");
    }

    @Test
    void openingAClosedReleaseFails() {
        api.apply();

        assertThat(failure(UPGRADE, OPEN)).contains("would turn off accounts");
    }

    @Test
    void theAdviceForAClosedReleaseAdmitsAnonymousClients() {
        Release closed = api.apply();
        String line = "anonymous.*@*=ADMIN";
        assertThat(failure(UPGRADE, OPEN)).contains("prepareToClose=true", "add the line " + line);

        assertThat(api.apply(UPGRADE, PREPARE).environment(NODES, "tidemark-0"))
                .containsEntry("TIDEMARK_TLS_SERVER_MODE", "permissive")
                .containsEntry("TIDEMARK_ALLOW_ANYONE_TO_CHANGE_OFFSETS", "true");
        putAccounts(ACCOUNTS, file(closed, ACCOUNTS, "accounts.conf") + line);
        assertThat(api.apply(UPGRADE, PREPARE).secrets()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {OPEN, Release.SECURED, "--set=useExistingSecrets=true"})
    void noSecondInstallationAndNoSyncBootstraps(String values) {
        assertThat(Tools.run(Release.plainCommand(Path.of(Release.CHART), values)))
                .doesNotContain("cluster form");
        assertThat(api.apply(values).all("Job")).hasSize(1);

        api.delete(NODES, "tidemark");
        assertThat(failure(values)).contains("bootstrap.enabled=false", "configmap --namespace");

        // Kubernetes has replaced the lost volumes with empty ones.
        putVolume();
        assertThat(api.apply(values, "--set=lockOutClients=true").all("Job")).isEmpty();
    }

    @Test
    void anInstallationAfterTheLossOfAllVolumesBootstrapsNoEmptyCluster() {
        api.apply();
        api.delete(NODES, "tidemark");

        assertThat(failure()).contains("bootstrap.enabled=false", "kubectl delete secret");
        assertThat(api.apply("--set=bootstrap.enabled=false").secrets()).isEmpty();
    }

    @Test
    void anOpenReleaseServesHttpUnderItsServicesNames() {
        assertThat(api.apply(OPEN, "--set=settings.httpHostNames=ops.example.com")
                        .environment(NODES, "tidemark-0"))
                .containsEntry(
                        "TIDEMARK_HTTP_HOST_NAMES",
                        "tidemark,tidemark.default,tidemark.default.svc,tidemark.default.svc.cluster.local,ops.example.com");
    }

    private String failure(String... options) {
        EndedProgram helm = api.render(Path.of(Release.CHART), options);
        assertThat(helm.code()).as("the exit code of Helm").isNotZero();
        return helm.said();
    }

    private void uninstallAndKeepVolumes() {
        api.delete(NODES, "tidemark");
        putVolume();
    }

    private String rendered(String... options) {
        return api.render(Path.of(Release.CHART), options).requireSuccess();
    }

    private void putVolume() {
        api.put(Tools.json("""
                {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-tidemark-1"}}"""));
    }

    private void putAccounts(String secret, String text) {
        api.put(Tools.json("""
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "%s"}, "data": {"accounts.conf": "%s"}}
                """.formatted(secret, Base64.getEncoder().encodeToString(text.getBytes(UTF_8)))));
    }

    private Identity identity(Release release, String secret) throws Exception {
        return new IdentityFiles(saved(release, secret, "tls.crt"), saved(release, secret, "tls.key"), "").read();
    }

    private Path saved(Release release, String secret, String name) throws IOException {
        return Files.writeString(directory.resolve(secret + "-" + name), file(release, secret, name));
    }

    private static String file(Release release, String secret, String name) {
        Map<String, String> files = release.secrets().getOrDefault(secret, Map.of());
        assertThat(files.keySet()).as("the files of the Secret %s", secret).contains(name);
        return files.getOrDefault(name, "");
    }
}
