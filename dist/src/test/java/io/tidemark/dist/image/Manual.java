package io.tidemark.dist.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;

/** The manual's page on containers, whose steps the tests run word for word. */
final class Manual {

    private static final Path PAGE = Path.of("../docs/operating/containers.md");
    private static final Pattern CODE = Pattern.compile("(?s)```[a-z]*\n(.*?)```|`([^`]+)`");

    private Manual() {}

    /** Returns the first code block or code span that contains the text. */
    static String code(String text) throws IOException {
        return CODE.matcher(Files.readString(PAGE))
                .results()
                .map(match -> Objects.requireNonNullElse(match.group(1), match.group(2)))
                .filter(code -> code.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(PAGE + " has no code with " + text));
    }
}
