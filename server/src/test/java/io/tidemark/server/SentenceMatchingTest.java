package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps decisions by English text out of the product. Use an exception's type, a code or a field instead. */
class SentenceMatchingTest {
    private static final List<String> MODULES =
            List.of("core", "table", "advice", "raft", "history", "server", "client", "cli", "rocketmq", "broker");

    private static final Map<String, String> EXCEPTIONS = Map.of(
            "OlderNotes.java", "the one reader of old sentences in the stored history",
            "StoreRecord.java", "the first line of an older jar's file; the jar cannot use OlderNotes",
            "BrokerEvent.java", "a key of the history, which only looks like English",
            "SnapshotOrigin.java", "a fixed value of the snapshot format",
            "ConnectionFailure.java", "words a temporary failure of DNS, for which the JDK has only text",
            "RepeatedLineFilter.java", "chooses the level of JRaft's log lines, which have only text");

    private static final String MATCHES =
            "(?:contains|includes|startsWith|endsWith|indexOf|lastIndexOf|equals|matches|match|compile|replaceFirst|replaceAll)";

    /** The start of a literal, up to two adjacent words. */
    private static final String WORDS = "[\"/](?:[^\"\\n]*?[^\\w\\\\\"\\n])??[A-Za-z][a-z]+ [a-z]{2}";

    private static final Pattern LITERAL = Pattern.compile("\\." + MATCHES + "\\(\\s*" + WORDS);
    private static final Pattern CONSTANT = Pattern.compile("\\b([A-Z_]{3,}) =\\s*(?:\\w+\\.of\\(\\s*)?" + WORDS);

    @Test
    void theProductMatchesNoSentence() throws IOException {
        Map<String, List<String>> found = new TreeMap<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main"))) {
                for (Path file : files.filter(path -> path.toString().matches(".*\\.(java|js)"))
                        .toList()) {
                    List<String> matches = matches(Files.readString(file));
                    if (!matches.isEmpty()) {
                        found.put(file.getFileName().toString(), matches);
                    }
                }
            }
        }
        assertThat(found).containsOnlyKeys(EXCEPTIONS.keySet());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text.contains(\"timed out\")",
                "Pattern.compile(\n\"(\\\\d+) was not sent\")",
                "String FULL = \"the disk is full\"; warning.startsWith(FULL)",
                "List<String> LATE = List.of(\"Try again\"); LATE.stream().anyMatch(text::endsWith)",
                "remedy.match(/then run '(.*)'/)"
            })
    void findsEachFormOfMatching(String source) {
        assertThat(matches(source)).hasSize(1);
    }

    private static List<String> matches(String source) {
        Stream<MatchResult> constants = CONSTANT.matcher(source)
                .results()
                .filter(constant -> Pattern.compile(
                                "\\.%1$s\\(%2$s\\)|%2$s\\.stream\\(\\).*::%1$s".formatted(MATCHES, constant.group(1)))
                        .matcher(source)
                        .find());
        return Stream.concat(LITERAL.matcher(source).results(), constants)
                .map(MatchResult::group)
                .toList();
    }
}
