package io.tidemark.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of a page of the manual that tests compare. */
record MarkdownPage(String text) {

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```[a-z]*\n(.*?)^ *```");
    private static final Pattern DIAGRAM = Pattern.compile("(?ms)^```mermaid\n.*?^```");

    static MarkdownPage read(Path file) throws IOException {
        return new MarkdownPage(Files.readString(file));
    }

    /** Returns the lines of the code blocks, without their comments and the labels of diagrams. */
    List<String> commands() {
        String withoutLabels = DIAGRAM.matcher(text)
                .replaceAll(diagram -> Matcher.quoteReplacement(diagram.group().replaceAll("\"[^\"]*\"", "")));
        return matches(CODE_BLOCK, withoutLabels).stream()
                .flatMap(String::lines)
                .map(line -> line.replaceFirst(" +# .*", "").strip())
                .toList();
    }

    /** Returns the code blocks in a language, joined. */
    String blocks(String language) {
        return String.join("", matches(Pattern.compile("(?ms)^```" + language + "\n(.*?)^```"), text));
    }

    List<String> codeSpans() {
        return matches(Pattern.compile("`([^`]+)`"), prose());
    }

    /** Returns the numbers and versions outside code blocks. */
    List<String> figures() {
        return matches(Pattern.compile("(\\d+(?:[.,]\\d+)*)"), prose());
    }

    /** Returns the targets of the links and images within the project. */
    List<String> links() {
        return matches(Pattern.compile("]\\((?!https?:)([^)\\s]+)\\)"), prose());
    }

    /** Returns the anchors that GitHub gives the headings. */
    List<String> anchors() {
        return matches(Pattern.compile("(?m)^#+ (.*)"), prose()).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\d_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private String prose() {
        return CODE_BLOCK.matcher(text).replaceAll("");
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
