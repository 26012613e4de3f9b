package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The alert rules and the dashboard that the chart installs. */
class ChartMonitoringTest {

    private static final String RULES = "PrometheusRule";
    private static final String DASHBOARD = "ConfigMap";
    private static final String ENABLED =
            "--set=serviceMonitor.enabled=true,prometheusRule.enabled=true,grafanaDashboard.enabled=true";
    private static final Path MONITORING = Tools.PROJECT.resolve("conf/monitoring");

    @TempDir
    Path directory;

    @BeforeEach
    void needsHelm() {
        Tools.assumeInstalled("helm");
    }

    /** "helm upgrade --reuse-values" from an earlier chart leaves the new values out, as null does. */
    @ParameterizedTest
    @ValueSource(strings = {"--set=serviceMonitor.enabled=true", "--set=prometheusRule=null,grafanaDashboard=null"})
    void installsNeitherUnlessAsked(String values) {
        Release release = Release.render(values);

        assertThat(release.all(RULES)).isEmpty();
        assertThat(release.all(DASHBOARD)).isEmpty();
    }

    @Test
    void installsTheRulesAndPanelsOfConfMonitoring() throws IOException {
        JsonNode rules = Tools.manifests(Files.readString(MONITORING.resolve("alerts.yml")))
                .get(0);
        JsonNode dashboard = Tools.json(Files.readString(MONITORING.resolve("grafana-dashboard.json")));

        Release release = Release.render(ENABLED, "--set=prometheusRule.labels.release=monitoring");

        for (String field : List.of("record", "alert", "for", "labels", "annotations")) {
            assertThat(release.only(RULES).path("spec").findValues(field))
                    .isNotEmpty()
                    .isEqualTo(rules.findValues(field));
        }
        assertThat(release.only(RULES).at("/metadata/labels/release").asText()).isEqualTo("monitoring");
        assertThat(dashboardOf(release).path("panels")).isEqualTo(dashboard.path("panels"));
        assertThat(release.only(DASHBOARD)
                        .at("/metadata/labels/grafana_dashboard")
                        .textValue())
                .isEqualTo("1");
    }

    @Test
    void leavesOutDisabledAlerts() {
        Release release = Release.render(ENABLED, "--set=prometheusRule.disabledAlerts={TidemarkGroupStopped}");

        assertThat(release.only(RULES).findValuesAsText("alert"))
                .contains("TidemarkGroupStalled")
                .doesNotContain("TidemarkGroupStopped");
    }

    /** Each release's rules run alone against both clusters, because equal alerts would share a series in ALERTS. */
    @Test
    @Tag("slow")
    void eachReleaseAlertsOnlyOnItsOwnClusterEvenIfThatNeverCameUp() throws IOException {
        Tools.assumeInstalled("promtool");
        for (String namespace : List.of("default", "pending")) {
            Release release = Release.render(ENABLED, "--namespace=" + namespace);
            assertThat(release.only("ServiceMonitor").findValuesAsText("replacement"))
                    .containsExactly("tidemark/" + namespace + "/tidemark");
            Files.writeString(
                    directory.resolve(namespace + ".json"),
                    release.only(RULES).path("spec").toString());
        }

        promtool("default", "TidemarkTrouble", ", instance=\"tidemark-0\"");
        promtool("pending", "TidemarkClusterMissing", "");
    }

    @Test
    void eachReleaseHasItsOwnDashboardThatOpensOnItsCluster() {
        Release one = Release.render(ENABLED);
        Release other = Release.render(ENABLED, "--namespace=other");

        assertThat(one.only(DASHBOARD).path("data").fieldNames().next())
                .endsWith(".json")
                .isNotEqualTo(other.only(DASHBOARD).path("data").fieldNames().next());
        assertThat(dashboardOf(one).path("title"))
                .isNotEqualTo(dashboardOf(other).path("title"));
        assertThat(dashboardOf(one).path("uid").asText())
                .hasSizeLessThanOrEqualTo(40)
                .isNotEqualTo(dashboardOf(other).path("uid").asText());
        assertThat(dashboardOf(other).at("/templating/list").findValuesAsText("value"))
                .containsExactly("tidemark/other/tidemark", "other", "$__all", "$__all");
    }

    @Test
    void aPackagedChartInstallsTheSameObjects() throws IOException {
        Tools.run("helm", "package", Release.CHART, "--destination=" + directory);

        try (var archives = Files.list(directory)) {
            assertThat(Release.renderChart(archives.findFirst().orElseThrow(), ENABLED))
                    .isEqualTo(Release.render(ENABLED));
        }
    }

    @Test
    void theReleasePackageHasTheChartAndPlainCopiesOfItsFiles() {
        Tools.run(
                "tar",
                "-xzf",
                System.getProperty("tidemark.package"),
                "--strip-components=1",
                "-C",
                directory.toString());

        assertThat(Release.renderChart(directory.resolve("charts/tidemark"), ENABLED))
                .isEqualTo(Release.render(ENABLED));
        for (String file : List.of("alerts.yml", "grafana-dashboard.json", "prometheus.yml")) {
            assertThat(directory.resolve("conf/monitoring").resolve(file))
                    .matches(path -> !Files.isSymbolicLink(path))
                    .hasSameBinaryContentAs(MONITORING.resolve(file));
        }
    }

    /** Asserts that a release's rules fire exactly one alert, while "default" has a warning and "pending" no pods. */
    private void promtool(String namespace, String alert, String moreLabels) throws IOException {
        Path test = Files.writeString(directory.resolve("test.yml"), """
                rule_files: [%1$s.json]
                tests:
                  - interval: 1m
                    input_series:
                      - series: 'up{job="tidemark/default/tidemark", namespace="default", instance="tidemark-0"}'
                        values: '1x5'
                      - series: 'tidemark_leader{job="tidemark/default/tidemark", namespace="default", instance="tidemark-0"}'
                        values: '1x5'
                      - series: 'tidemark_troubles{job="tidemark/default/tidemark", namespace="default", instance="tidemark-0"}'
                        values: '1x5'
                    promql_expr_test:
                      - expr: 'count without (severity, alertstate) (ALERTS{alertstate="firing"})'
                        eval_time: 5m
                        exp_samples:
                          - labels: '{alertname="%2$s", job="tidemark/%1$s/tidemark", namespace="%1$s"%3$s}'
                            value: 1
                      - expr: '{__name__=~"tidemark:.*", namespace!="%1$s"}'
                        eval_time: 5m
                        exp_samples: []
                """.formatted(namespace, alert, moreLabels));
        assertThat(Tools.run("promtool", "test", "rules", test.toString())).contains("SUCCESS");
    }

    private static JsonNode dashboardOf(Release release) {
        return Tools.json(release.only(DASHBOARD).path("data").elements().next().asText());
    }
}
