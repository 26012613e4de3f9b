package io.tidemark.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.raft.TableChange;
import io.tidemark.server.lag.LagSample;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.server.verdict.MemberReports;
import io.tidemark.table.Claimant;
import io.tidemark.testkit.ReferencePage;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the exported metrics, their documentation, the alerts and the dashboard agree. */
class MonitoringFilesTest {

    private static final Path MONITORING = Path.of("..", "conf", "monitoring");
    private static final Path DOCUMENT = Path.of("..", "docs", "reference", "metrics.md");

    private static final Path RUNBOOKS = Path.of("..", "docs", "operating", "troubleshooting.md");
    private static final List<Path> MISSING_DATA = List.of(
            Path.of("src/test/resources/alerts-missing-data-test.yml"),
            Path.of("src/test/resources/alerts-missing-backup-test.yml"));

    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
    private static final Pattern ALERT_SECTION = Pattern.compile("^### (Tidemark\\w+)$", Pattern.MULTILINE);
    private static final Pattern LABEL_LIST = Pattern.compile("\\b(?:by|on) \\(([^)]*)\\)");
    private static final Pattern ROW = Pattern.compile("^\\| `([a-z0-9_]+)`", Pattern.MULTILINE);
    private static final Pattern TYPE = Pattern.compile("^# TYPE ([a-z0-9_]+) ", Pattern.MULTILINE);
    private static final Pattern HELP = Pattern.compile("# HELP (tidemark_\\w+) (.*)\n# TYPE \\1 (\\w+)");
    private static final Pattern USED = Pattern.compile("\\b((?:tidemark|jvm|process|system)_[a-z0-9_]+)\\b");

    /** The suffixes that Prometheus and Micrometer add to a histogram's name. */
    private static final Pattern PART = Pattern.compile("_(bucket|sum|count|max)$");

    private static Set<String> documented() throws IOException {
        return found(ROW, Files.readString(DOCUMENT));
    }

    private static Set<String> found(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static JsonNode dashboard() throws IOException {
        return new JsonMapper()
                .readTree(MONITORING.resolve("grafana-dashboard.json").toFile());
    }

    /** Returns all panels but the rows. A collapsed row contains its panels. */
    private static List<JsonNode> panels() throws IOException {
        return dashboard()
                .get("panels")
                .valueStream()
                .flatMap(panel -> panel.get("type").asText().equals("row")
                        ? panel.get("panels").valueStream()
                        : Stream.of(panel))
                .toList();
    }

    private static String whole(String name) {
        return PART.matcher(name).replaceFirst("");
    }

    @Test
    void metricsMatchTheirDocumentation() throws IOException {
        String scrape;
        try (FakeOffsetStore store = new FakeOffsetStore();
                NodeMetrics metrics = new NodeMetrics(Duration.ZERO)) {
            metrics.watch(store, () -> true, () -> 0);
            metrics.watchBrokers(store, new BrokerNames(""));
            store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.LINEAGE));
            store.changeAndWait(TableChange.claim("", 0, new Claimant(0, "10.0.0.7:10911", 1, false)));
            store.changeAndWait(TableChange.note("", "failed", "text"));
            BrokerMembers members = new BrokerMembers(store, new BrokerNames(""));
            members.report("", new MemberReports().master(2));
            metrics.watchVerdicts(members);
            metrics.watchCertificates(() -> 0);
            LagSample groups = new LagSample(Map.of(GroupStatus.OK, 1L), 0, List.of(), List.of(), 1, 0);
            scrape = metrics.scrape() + GroupMetrics.text(groups, new BrokerNames(""));
        }
        ReferencePage page = new ReferencePage("docs/reference/metrics.md");
        page.setRows(
                "# Metrics",
                HELP.matcher(scrape)
                        .results()
                        .filter(metric -> !metric.group(1).endsWith("_max"))
                        .collect(Collectors.toMap(
                                metric -> metric.group(1), metric -> List.of(metric.group(3), metric.group(2)))));
        page.requireCurrent();
        Set<String> exported = found(TYPE, scrape);
        Set<String> documented = documented();

        assertThat(exported).allMatch(name -> documented.contains(name) || documented.contains(whole(name)));
        // Some JVM metrics appear only after a garbage collection, the lag only on a leader with followers, and skips
        // only if there are any.
        assertThat(documented.stream().filter(name -> name.startsWith("tidemark_")))
                .allMatch(name -> exported.contains(name)
                        || name.equals("tidemark_follower_lag_entries")
                        || name.equals("tidemark_broker_skipped_messages"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"alerts.yml", "grafana-dashboard.json"})
    void alertsAndDashboardUseOnlyExistingMetrics(String file) throws IOException {
        Set<String> documented = documented();

        assertThat(found(USED, Files.readString(MONITORING.resolve(file))))
                .isNotEmpty()
                .allMatch(name -> documented.contains(name) || documented.contains(whole(name)));
    }

    @Test
    void alertsMatchTheirRunbookSections() throws IOException {
        Set<String> alerts = found(ALERT, Files.readString(MONITORING.resolve("alerts.yml")));

        assertThat(alerts).isNotEmpty().isEqualTo(found(ALERT_SECTION, Files.readString(RUNBOOKS)));
    }

    @Test
    void everyPanelHasATitleADescriptionAndAQuery() throws IOException {
        assertThat(panels()).isNotEmpty().allSatisfy(panel -> {
            assertThat(panel.get("title").asText()).isNotEmpty();
            assertThat(panel.get("description").asText()).isNotEmpty();
            assertThat(panel.get("targets")).isNotEmpty();
        });
    }

    @Test
    void dashboardOpensOnGroups() throws IOException {
        assertThat(panels())
                .filteredOn(panel -> panel.at("/gridPos/y").asInt() < 20)
                .allMatch(panel -> panel.at("/targets/0/expr").asText().contains("tidemark_group"));
    }

    @Test
    void everyPanelIsInARowAndHasItsOwnId() throws IOException {
        assertThat(dashboard().at("/panels/0/type").asText()).isEqualTo("row");
        assertThat(dashboard().findValues("id")).filteredOn(JsonNode::isInt).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"group", "broker"})
    void variableFiltersEveryMetricWithItsLabel(String label) throws IOException {
        String queries = String.join("\n", dashboard().findValuesAsText("expr"));

        assertThat(dashboard().at("/templating/list"))
                .filteredOn(variable -> variable.get("name").asText().equals(label))
                .singleElement()
                .matches(variable -> variable.get("includeAll").asBoolean());
        assertThat(found(Pattern.compile("(tidemark_" + label + "_[^}]*)"), queries))
                .isNotEmpty()
                .allMatch(selector -> selector.contains(label + "=~\"$" + label + "\""));
    }

    @Test
    void dashboardQueriesSelectOneCluster() throws IOException {
        assertThat(dashboard().at("/templating/list").findValuesAsText("name")).contains("job", "namespace");
        assertThat(dashboard().findValuesAsText("expr"))
                .allSatisfy(query -> assertThat(USED.matcher(query).results())
                        .as(query)
                        .allMatch(metric -> query.startsWith("{job=\"$job\", namespace=\"$namespace\"", metric.end())));
    }

    /** Over a range, such a panel would keep showing the last value of a cluster that is gone. */
    @Test
    void singleValuePanelsQueryOnlyThePresent() throws IOException {
        assertThat(panels())
                .filteredOn(panel -> panel.get("type").asText().equals("stat"))
                .allMatch(panel -> panel.at("/targets/0/instant").asBoolean());
    }

    @Test
    void everyAggregationAndJoinOfTheRulesKeepsTheCluster() throws IOException {
        assertThat(found(LABEL_LIST, Files.readString(MONITORING.resolve("alerts.yml"))))
                .isNotEmpty()
                .allMatch(labels -> labels.startsWith("job, namespace"));
    }

    @Test
    void everyAlertIsTestedWithMissingData() throws IOException {
        assertThat(Files.readString(MISSING_DATA.get(0)) + Files.readString(MISSING_DATA.get(1)))
                .contains(found(ALERT, Files.readString(MONITORING.resolve("alerts.yml"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {", namespace=\"a\"", ""})
    @Tag("slow")
    void noAlertEndsBecauseDataIsMissing(String namespace, @TempDir Path directory) throws Exception {
        assumePromtool();
        Files.copy(MONITORING.resolve("alerts.yml"), directory.resolve("alerts.yml"));
        for (Path cases : MISSING_DATA) {
            Files.writeString(
                    directory.resolve("test.yml"),
                    Files.readString(cases)
                            .replace("../../../../conf/monitoring/", "")
                            .replace(", namespace=\"a\"", namespace));

            assertThat(promtool(directory, List.of("test", "rules", "test.yml")))
                    .contains("SUCCESS");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "severity=critical, on-call",
        "group=billing-eu, billing-chat",
        "group=audit, tickets",
        "severity=warning, tickets"
    })
    @Tag("slow")
    void alertmanagerRoutesByGroupAndSeverity(String label, String receiver) {
        assumeTrue(new InstalledProgram("amtool").isThere(), "amtool is not on the PATH");

        assertThat(EndedProgram.in(
                                MONITORING,
                                List.of("amtool", "config", "routes", "test", "--config.file=alertmanager.yml", label))
                        .requireSuccess()
                        .lines())
                .endsWith(receiver);
    }

    private static void assumePromtool() {
        assumeTrue(
                new InstalledProgram("promtool").isThere(), "promtool is not on the PATH: the alerts are not checked");
    }

    @Test
    @Tag("slow")
    void prometheusAcceptsTheAlertsAndTheExample() throws Exception {
        assumePromtool();

        assertThat(promtool(MONITORING, List.of("check", "config", "prometheus.yml")))
                .contains("SUCCESS");
        assertThat(promtool(Path.of("src", "test", "resources"), List.of("test", "rules", "alerts-test.yml")))
                .contains("SUCCESS");
    }

    /** Returns the output, and fails with it if promtool finds a problem. */
    private static String promtool(Path directory, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(arguments);
        return EndedProgram.in(directory, command).requireSuccess();
    }
}
