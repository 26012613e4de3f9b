package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The notes of an upgrade, which give the command that repairs a failed first installation. */
class ChartNotesTest {

    private static final String BOOTSTRAP = "tidemark cluster form --execute";

    @TempDir
    Path directory;

    private Path chart;

    /** "helm template" prints no notes, so they become the only object of a copy, with a kind that the API below has. */
    @BeforeEach
    void copyChart() throws IOException {
        Tools.assumeInstalled("helm");
        chart = directory.resolve("chart");
        Tools.run("cp", "-R", Release.CHART, chart.toString());
        Tools.run("find", chart.resolve("templates").toString(), "-name", "*.yaml", "-delete");
        Files.writeString(chart.resolve("templates/notes.yaml"), """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: notes}
                text: {{ include "tidemark/templates/NOTES.txt" . | toJson }}
                """);
    }

    /** The stand-in for kubectl first shows the old pod. It then fails once, as "kubectl exec" does until the new pod runs. */
    @Test
    void theCommandReplacesThePodsWaitsForOneAndBootstrapsOnce() throws IOException {
        String notes = notes("--is-upgrade");
        assertThat(notes).contains("kubectl delete pod", "lost its data");
        String command = notes.substring(notes.indexOf("kubectl delete pod")).split("\n\n", -1)[0];
        String kubectl = """
                old=Terminating
                sleep() { old=; }
                calls=0
                kubectl() {
                    if [ $1 = get ]; then echo $old; return; fi
                    echo "$*"; calls=$((calls + 1)); [ $calls != 2 ]
                }
                """;

        assertThat(Tools.run("sh", "-c", kubectl + command).lines())
                .containsExactly(
                        "delete pod --namespace default --selector app.kubernetes.io/name=tidemark,"
                                + "app.kubernetes.io/instance=tidemark,app.kubernetes.io/component=node --wait=false",
                        "Terminating",
                        "exec --namespace default tidemark-0 -- true",
                        "exec --namespace default tidemark-0 -- true",
                        "exec --namespace default tidemark-0 -- " + BOOTSTRAP + " --timeout 600");
    }

    @Test
    void neitherAnInstallationNorMaintenanceOffersTheCommand() throws IOException {
        try (KubernetesApi api = new KubernetesApi(directory)) {
            assertThat(api.render(chart).requireSuccess()).doesNotContain(BOOTSTRAP);
        }
        assertThat(notes("--is-upgrade", "--set=maintenance=true")).doesNotContain(BOOTSTRAP);
    }

    @Test
    void anUpgradeOffersTheCommandOnlyIfNoPodIsReady() throws IOException {
        assertThat(notesOfUpgrade("{\"replicas\":3}")).contains(BOOTSTRAP);
        assertThat(notesOfUpgrade("{\"replicas\":3,\"readyReplicas\":2}")).doesNotContain(BOOTSTRAP, "delete");
    }

    @Test
    void anUpgradeThatTurnsOnTlsSaysWhatElseMustChange() throws IOException {
        try (KubernetesApi api = new KubernetesApi(directory)) {
            api.apply("--set=allowAnyoneToChangeOffsets=true");

            assertThat(api.render(chart, "--is-upgrade", "--set=allowAnyoneToChangeOffsets=true")
                            .requireSuccess())
                    .doesNotContain("Replace all pods at once", "HTTPS");
            assertThat(api.render(chart, "--is-upgrade", "--set=allowAnyoneToChangeOffsets=true,prepareToClose=true")
                            .requireSuccess())
                    .contains("Replace all pods at once", "HTTPS");
        }
    }

    private String notes(String... options) {
        return Release.renderChart(chart, options)
                .only("StatefulSet")
                .path("text")
                .asText();
    }

    /** Renders against a stand-in for Kubernetes's API, whose StatefulSet has this status. */
    private String notesOfUpgrade(String status) throws IOException {
        try (KubernetesApi api = new KubernetesApi(directory)) {
            api.put(Tools.json("""
                    {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "tidemark"}, "status": %s}
                    """.formatted(status)));
            return Tools.manifests(api.render(chart, "--is-upgrade").requireSuccess())
                    .get(0)
                    .path("text")
                    .asText();
        }
    }
}
