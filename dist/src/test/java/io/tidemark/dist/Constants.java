package io.tidemark.dist;

import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commented constants of one source file, as rows of a table in {@code docs/reference}. Each paragraph of a comment becomes a cell. A
 * heading of the manual in quotes becomes a link.
 */
final class Constants {

    private static final Path REFERENCE = Path.of("../docs/reference");

    /** The groups are the comment, the name, and the first literal. */
    private static final Pattern CONSTANT = Pattern.compile(
            "/\\*\\*((?:[^*]|\\*(?!/))*+)\\*/\\s+(?:public static final int )?([A-Z_]+)\\b(?:(?:\\(| = )\"?(\\w+))?");

    private final List<MatchResult> constants;
    private final Map<String, String> links = new HashMap<>();

    Constants(String module, String name) throws IOException {
        String source = Files.readString(Path.of("..", module, "src/main/java/io/tidemark", module, name + ".java"));
        constants = CONSTANT.matcher(source).results().toList();
        try (Stream<Path> files = Files.walk(REFERENCE.getParent())) {
            for (Path page : files.filter(Files::isRegularFile).sorted().toList()) {
                if (page.toString().endsWith(".md")) {
                    addHeadings(page);
                }
            }
        }
    }

    private void addHeadings(Path page) throws IOException {
        for (String line : Files.readAllLines(page)) {
            if (line.matches("#+ .*")) {
                String lowerCase = line.substring(line.indexOf(' ') + 1).toLowerCase(Locale.ROOT);
                String anchor = lowerCase.replaceAll("[^\\w -]", "");
                links.putIfAbsent(lowerCase, REFERENCE.relativize(page) + "#" + anchor.replace(' ', '-'));
            }
        }
    }

    Map<String, List<String>> byName() {
        return rows(name -> name);
    }

    Map<String, List<String>> byToken() {
        return rows(name -> name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    Map<String, List<String>> byValue() {
        return constants.stream().collect(toMap(constant -> constant.group(3), this::cells));
    }

    Map<String, List<String>> rows(UnaryOperator<String> codeOfName) {
        return constants.stream().collect(toMap(constant -> codeOfName.apply(constant.group(2)), this::cells));
    }

    /** Returns the first sentence of each comment as plain text, by the constant's name. */
    Map<String, String> summaries() {
        Function<MatchResult, String> summary =
                constant -> cells(constant).get(0).split("(?<=\\.) ", 2)[0].replace("`", "");
        return constants.stream()
                .collect(toMap(constant -> constant.group(2), summary, (first, second) -> first, LinkedHashMap::new));
    }

    private List<String> cells(MatchResult constant) {
        String text = constant.group(1).replaceAll("(?:\n *\\*?)+ *", " ").replaceAll("\\{@code ([^}]*)}", "`$1`");
        String linked = Pattern.compile("\"([^\"]+)\"").matcher(text).replaceAll(this::link);
        return Arrays.stream(linked.split("<p>")).map(String::strip).toList();
    }

    private String link(MatchResult heading) {
        String target = links.get(heading.group(1).toLowerCase(Locale.ROOT));
        if (target == null) {
            throw new AssertionError("a comment names the section " + heading.group() + ", which the manual lacks");
        }
        return Matcher.quoteReplacement("[" + heading.group(1) + "](" + target + ")");
    }
}
