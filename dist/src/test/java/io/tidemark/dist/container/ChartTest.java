package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Helm makes of the chart. */
class ChartTest {

    private static final String NODES = "StatefulSet";

    @TempDir
    Path directory;

    @BeforeEach
    void needsHelm() {
        Tools.assumeInstalled("helm");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--set=replicas=3",
                "--set=allowAnyoneToChangeOffsets=true",
                "--set=maintenance=true,replicas=1,podDisruptionBudget.enabled=false,podSecurityContext=null",
                "--set=tls.raft.secretName=raft,serviceMonitor.enabled=true,antiAffinity.mode=preferred,"
                        + "prometheusRule.enabled=true,grafanaDashboard.enabled=true,grafanaDashboard.annotations.a=b",
                Release.SECURED + ",serviceMonitor.enabled=true,serviceMonitor.basicAuthSecretName=monitor",
                "--set=image.pullSecrets={pull},podLabels.a=b,podAnnotations.c=d,nodeSelector.e=f,tolerations[0].key=g,"
                        + "topologySpreadConstraints[0].maxSkew=1,priorityClassName=h,persistence.storageClass=i,"
                        + "heap=2g,extraEnv[0].name=TZ,extraEnv[0].value=UTC,fullnameOverride=offsets"
            })
    void lintsAndMountsExactlyItsVolumes(String values) {
        Tools.run("helm", "lint", "--strict", Release.CHART, values);

        Release release = Release.render(values);

        assertThat(release.environment(NODES, "pod")).containsEntry("TIDEMARK_NODE_ID", "pod");
        assertThat(release.container(NODES).path("volumeMounts").findValuesAsText("name"))
                .filteredOn(name -> !name.equals("data"))
                .isEqualTo(release.pod(NODES).path("volumes").findValuesAsText("name"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replica=3                          | replica
            replicas=0                         | replicas
            logFormat=xml                      | logFormat
            settings.waitWhenEmpty=false       | settings.waitWhenEmpty is derived
            accounts.http=true,allowAnyoneToChangeOffsets=true | needs accounts.secretName
            settings.allowAnyoneToChangeOffsets=true | a value of the chart itself
            settings.httpAuthentication=false  | settings.httpAuthentication is derived
            tls.client.requireCertificate=true | needs tls.client.secretName
            prometheusRule.enabled=true        | needs serviceMonitor.enabled
            prometheusRule.enabled=true,serviceMonitor.enabled=true,prometheusRule.disabledAlerts={Stalled} | Stalled, which is not an alert
            accounts.secretName=a,serviceMonitor.enabled=true | needs serviceMonitor.basicAuthSecretName
            """)
    void rejectsInvalidValues(String values, String message) {
        EndedProgram helm = EndedProgram.of(Release.command("--set=" + values));

        assertThat(helm.code()).isNotZero();
        assertThat(helm.said()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--is-upgrade", "--set=bootstrap.enabled=false", "--set=maintenance=true"})
    void onlyAPlainInstallationBootstraps(String option) throws IOException {
        assertThat(install(option).all("Job")).isEmpty();
    }

    @Test
    void nothingWaitsForReadinessBeforeTheClusterExists() throws IOException {
        Release release = install("--set=replicas=3");

        assertThat(release.only(NODES).at("/spec/podManagementPolicy").asText()).isEqualTo("Parallel");
        assertThat(release.all("Service"))
                .filteredOn(service ->
                        service.at("/metadata/name").equals(release.only(NODES).at("/spec/serviceName")))
                .singleElement()
                .matches(service -> service.at("/spec/publishNotReadyAddresses").asBoolean());
        assertThat(release.only("Job").toString()).doesNotContain("helm.sh/hook", "ttlSecondsAfterFinished");
    }

    @Test
    void aParentChartTurnsItOnAndOff(@TempDir Path parent) throws IOException {
        Tools.run(
                "cp",
                "-R",
                Release.CHART,
                Files.createDirectory(parent.resolve("charts")).toString());
        Files.writeString(parent.resolve("Chart.yaml"), """
                apiVersion: v2
                name: site
                version: 1.0.0
                dependencies: [{name: tidemark, version: "*", condition: tidemark.enabled}]
                """);

        assertThat(Release.renderChart(parent, "--set=tidemark.enabled=true,global.site=a")
                        .only(NODES))
                .isEqualTo(Release.render().only(NODES));
        assertThat(Tools.run(Release.command(parent, "--set=tidemark.enabled=false")))
                .isBlank();
    }

    /** The kubelet can verify runAsNonRoot only for a numeric user, and RocketMQ's image has a named one. */
    @Test
    void everyPodHasTheFieldsThatRestrictedPodSecurityRequires() throws IOException {
        List<JsonNode> pods = new ArrayList<>(List.of(exampleBroker().path("spec")));
        try (KubernetesApi api = new KubernetesApi(directory)) {
            Tools.manifests(api.render(Path.of(Release.CHART)).requireSuccess())
                    .forEach(object -> pods.addAll(object.findParents("containers")));
        }

        assertThat(pods).hasSize(4);
        for (JsonNode pod : pods) {
            assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
            assertThat(pod.at("/securityContext/runAsUser").asInt()).isPositive();
            assertThat(pod.at("/securityContext/seccompProfile/type").asText()).isEqualTo("RuntimeDefault");
            assertThat(pod.findParents("image")).isNotEmpty().allSatisfy(container -> {
                assertThat(container
                                .at("/securityContext/allowPrivilegeEscalation")
                                .asBoolean(true))
                        .isFalse();
                assertThat(Tools.strings(container.at("/securityContext/capabilities/drop")))
                        .containsExactly("ALL");
            });
        }
    }

    /** Kubernetes ignores minReadySeconds in the rollout of a StatefulSet whose pods start in parallel. */
    @Test
    void aRolloutOutlastsJavasAddressCache() {
        JsonNode probe = Release.render().container(NODES).path("readinessProbe");

        assertThat(probe.path("initialDelaySeconds").asInt()).isGreaterThanOrEqualTo(30);
    }

    @Test
    void settingsBecomeVariablesWithTheirNumbersIntact() {
        Release release = Release.render(
                "--set-json=settings={\"historyBytesMax\":8589934592,\"sync\":false,\"tls.server.mode\":\"permissive\"}",
                "--set=tls.client.secretName=client");

        assertThat(release.environment(NODES, "tidemark-0"))
                .containsEntry("TIDEMARK_HISTORY_BYTES_MAX", "8589934592")
                .containsEntry("TIDEMARK_SYNC", "false")
                .containsEntry("TIDEMARK_TLS_SERVER_MODE", "permissive");
    }

    @Test
    void theChartAndItsExampleUseThisVersionAndTheSameAddresses() throws IOException {
        Release release = Release.render();
        String image = release.container(NODES).path("image").asText();
        JsonNode broker = exampleBroker();

        assertThat(System.getProperty("tidemark.package")).endsWith(image.replace(':', '-') + ".tar.gz");
        assertThat(broker.at("/spec/initContainers/0/image").asText()).isEqualTo(image);
        assertThat(broker.at("/spec/containers/0/env").findValuesAsText("value"))
                .flatMap(value -> List.of(value.split(" ", -1)))
                .contains("-Dtidemark.servers="
                        + release.environment(NODES, "pod").get("TIDEMARK_SERVERS"));
    }

    @Test
    void theExampleBrokerObservesFirst() throws IOException {
        JsonNode broker = exampleBroker();

        assertThat(broker.at("/spec/containers/0/env").findValuesAsText("value"))
                .flatMap(value -> List.of(value.split(" ", -1)))
                .contains("-Dtidemark.mode=observe");
    }

    @Test
    void claimTurnsOnBackupsWithTheAdministratorOfOwnAccounts() throws IOException {
        assertThat(Release.render().all("CronJob")).isEmpty();

        Release release = install(Release.SECURED + ",backup.claimName=saved,backup.keep=7");

        JsonNode pod = release.only("CronJob").at("/spec/jobTemplate/spec/template/spec");
        JsonNode container = pod.at("/containers/0");
        assertThat(Tools.strings(container.path("command")))
                .containsExactly("tidemark", "backup", "/backups", "--keep", "7");
        assertThat(container.path("env"))
                .containsExactlyElementsOf(release.container("Job")
                        .path("env")
                        .valueStream()
                        .filter(variable -> variable.path("name").asText().startsWith("TIDEMARK_"))
                        .toList());
        assertThat(container.path("volumeMounts").findValuesAsText("name"))
                .isEqualTo(pod.path("volumes").findValuesAsText("name"));
        assertThat(pod.findValuesAsText("claimName")).containsExactly("saved");
        assertThat(pod.path("securityContext")).isEqualTo(release.pod(NODES).path("securityContext"));
    }

    /** Only a render that sees the cluster has the bootstrap Job. */
    private Release install(String option) throws IOException {
        try (KubernetesApi api = new KubernetesApi(directory)) {
            return api.apply("--set=useExistingSecrets=true", option);
        }
    }

    private static JsonNode exampleBroker() throws IOException {
        return new Release(Tools.manifests(Files.readString(Path.of(Release.CHART, "examples/broker.yaml"))))
                .only("Pod");
    }
}
