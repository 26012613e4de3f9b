package io.tidemark.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.BrokerNote;
import io.tidemark.advice.BrokerState;
import io.tidemark.advice.Skip;
import io.tidemark.advice.SkipNote;
import io.tidemark.broker.replica.Gap;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.Texts;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.ResetObservation;
import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.history.HistoryStatus;
import io.tidemark.raft.StoreStatus;
import io.tidemark.server.verdict.TakeoverNote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The index of codes has exactly the product's codes, each once in its list. The codes come from the product's enums,
 * and from its source where they are string literals.
 */
class CodeIndexTest {

    private static final Path TREE = Path.of("..");
    private static final Path INDEX = TREE.resolve("docs/reference/codes.md");

    /** The exit codes of a node that come from the JVM and from systemd. */
    private static final List<String> FOREIGN_EXIT_CODES = List.of("3", "226");

    @Test
    void everyListIsChecked() throws IOException {
        assertThat(index().keySet())
                .containsExactlyInAnyOrderElementsOf(product().keySet());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("headings")
    void listHasExactlyTheCodesOfTheProduct(String heading) throws IOException {
        List<String> listed = index().getOrDefault(heading, List.of()).stream()
                .flatMap(row -> matches("^\\| `([^`]+)` \\|", row).stream())
                .toList();

        assertThat(listed)
                .as("the codes under '%s' in %s", heading, INDEX)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(product().get(heading));
    }

    @Test
    void everyCodeHasARowOfItsOwnWithAnExplanation() throws IOException {
        assertThat(index().values().stream().flatMap(List::stream).filter(row -> row.startsWith("| `")))
                .isNotEmpty()
                .allMatch(row -> row.matches("\\| `[^`]+` \\| [^|]+ \\|.*"));
    }

    static Set<String> headings() throws IOException {
        return product().keySet();
    }

    /** Returns the lines under each heading of the second level. */
    private static Map<String, List<String>> index() throws IOException {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(INDEX)) {
            if (line.startsWith("## ")) {
                lines = sections.computeIfAbsent(line.substring(3), heading -> new ArrayList<>());
            }
            lines.add(line);
        }
        return sections;
    }

    /** Returns the product's codes by the heading of their list. */
    private static Map<String, Set<String>> product() throws IOException {
        String plugin = sources("broker");
        Map<String, Set<String>> lists = new LinkedHashMap<>();
        lists.put("Broker states", codes(BrokerState.values(), BrokerState::word));
        lists.put("Causes of a verdict", causes(plugin));
        lists.put("Exceptions to a verdict", exceptions());
        lists.put("Notices", codes(Notice.values(), Texts::label));
        lists.put("Ways to lose messages", losses());
        lists.put("States of skipped messages", codes(Skip.State.values(), Enum::name));
        lists.put("Events of a broker", events(plugin));
        lists.put("Outcomes of a failover", new TreeSet<>(TakeoverNote.OUTCOMES));
        lists.put("Plug-in states", codes(Status.State.values(), Enum::name));
        lists.put("Connection failures", codes(Diagnosis.values(), diagnosis -> diagnosis.cause));
        lists.put("Group statuses", codes(GroupStatus.values(), Enum::name));
        lists.put("Causes of lag", codes(LagCause.values(), LagCause::token));
        lists.put("Reset states", codes(ResetState.values(), ResetState::token));
        lists.put("Reset observations", codes(ResetObservation.values(), ResetObservation::token));
        lists.put("Node roles", roles());
        lists.put("Node warnings", words("core", "protocol/WarningCode"));
        lists.put("History states", codes(HistoryStatus.State.values(), Enum::name));
        lists.put("Request errors", codes(ErrorKind.values(), Enum::name));
        lists.put("Exit codes of a node", nodeExitCodes());
        lists.put("Exit codes of a command", new TreeSet<>(matches("= (\\d+);", source("cli", "exit/ExitCode"))));
        return lists;
    }

    /** An argument that this cannot resolve counts as a code, so that the test fails instead of missing one. */
    private static Set<String> causes(String plugin) throws IOException {
        Set<String> causes = codes(Risk.values(), Texts::label);
        causes.addAll(words("advice", "verdict/Finding", "slave"));
        causes.addAll(words("core", "protocol/verdict/BrokerCheck"));
        for (String argument : matches("\\.unprotected\\(\\s*([^,]+),", plugin)) {
            String variable = Pattern.quote(argument.replace(".kind", ""));
            causes.add(matches("UncoveredKind " + variable + " = Gap\\.(\\w+)\\.", plugin).stream()
                    .map(name -> Texts.label(Gap.valueOf(name)))
                    .findFirst()
                    .orElse(argument.replace("\"", "")));
        }
        return causes;
    }

    private static Set<String> exceptions() throws IOException {
        Set<String> exceptions = codes(Gap.values(), Texts::label);
        exceptions.addAll(words("core", "protocol/verdict/Uncovered"));
        exceptions.addAll(words("advice", "verdict/UncoveredProgress", "transactions"));
        exceptions.addAll(words(
                "advice", "Fix", "node", "group", Texts.label(Notice.STALLED_SLAVE), Texts.label(Notice.NO_ROLE)));
        return exceptions;
    }

    private static Set<String> losses() throws IOException {
        Set<String> losses = words("advice", "LossRules");
        // The rules also name the exceptions with which the full mode does not prevent a loss.
        losses.removeAll(exceptions());
        losses.addAll(words("advice", "Loss"));
        return losses;
    }

    private static Set<String> events(String plugin) throws IOException {
        Set<String> events = new TreeSet<>(matches("\\b(?:record|history\\.accept)\\(\\s*\"([a-z-]+)\",", plugin));
        events.addAll(matches("String KIND = \"([a-z-]+)\"", plugin));
        events.addAll(codes(SkipNote.Kind.values(), SkipNote.Kind::token));
        events.add(SkipNote.FILTERS_KIND);
        events.add(BrokerNote.REDELIVERY);
        events.addAll(matches("kind\\.equals\\(\"([a-z-]+)\"\\)", source("advice", "BrokerEvent")));
        return events;
    }

    private static Set<String> roles() throws IOException {
        Set<String> roles = codes(StoreStatus.Role.values(), Enum::name);
        roles.addAll(matches("\"([A-Z][A-Z ]+)\"", source("cli", "cluster/ClusterView")));
        return roles;
    }

    private static Set<String> nodeExitCodes() throws IOException {
        Set<String> exitCodes = new TreeSet<>(matches("[A-Z]\\((\\d+)\\)[,;]", source("server", "NodeExitCode")));
        exitCodes.addAll(FOREIGN_EXIT_CODES);
        return exitCodes;
    }

    private static <T> Set<String> codes(T[] constants, Function<T, String> code) {
        return new TreeSet<>(Arrays.stream(constants).map(code).toList());
    }

    /** Returns each string literal in a class that has the form of a code, except the given ones. */
    private static Set<String> words(String module, String name, String... notCodes) throws IOException {
        String withoutComments = source(module, name).replaceAll("(?m)^\\s*(?:/\\*|\\*|//).*", "");
        Set<String> words = new TreeSet<>(matches("\"([a-z]+(?:-[a-z]+)*)\"", withoutComments));
        words.removeAll(List.of(notCodes));
        return words;
    }

    private static String source(String module, String name) throws IOException {
        return Files.readString(root(module).resolve(name + ".java"));
    }

    private static String sources(String module) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(root(module))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }

    private static Path root(String module) {
        return TREE.resolve(module + "/src/main/java/io/tidemark/" + module);
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
