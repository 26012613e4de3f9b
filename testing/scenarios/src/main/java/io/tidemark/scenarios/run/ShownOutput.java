package io.tidemark.scenarios.run;

import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A command's output as a page of the manual shows it. The page may leave out lines, and writes {@code ...} for a part of a line that
 * it leaves out. Numbers, which include times and IP addresses, and the widths of columns may differ from the real output.
 */
public record ShownOutput(String text) {

    private static final String OMISSION = "...";
    private static final String NUMBER = "\\d+(?:[.,:]\\d+)*+";
    private static final Pattern TOKEN = Pattern.compile(" *\\.{3} *|" + NUMBER + "|\\s+|.");

    /** Throws an exception unless the real output has each shown line, in the same order. */
    public void requireIn(String output) {
        firstMissingLine(output).ifPresent(line -> {
            throw new IllegalStateException("the page shows '" + line + "', but the command printed:\n" + output);
        });
    }

    /** Returns whether the real output has each shown line, in the same order. */
    public boolean isIn(String output) {
        return firstMissingLine(output).isEmpty();
    }

    private Optional<String> firstMissingLine(String output) {
        Iterator<String> printed = output.lines().map(String::strip).iterator();
        for (String line : text.lines().map(String::strip).toList()) {
            if (!line.isEmpty() && !line.equals(OMISSION) && !skipPast(pattern(line), printed)) {
                return Optional.of(line);
            }
        }
        return Optional.empty();
    }

    private static boolean skipPast(Pattern line, Iterator<String> printed) {
        while (printed.hasNext()) {
            if (line.matcher(printed.next()).matches()) {
                return true;
            }
        }
        return false;
    }

    private static Pattern pattern(String line) {
        StringBuilder pattern = new StringBuilder();
        TOKEN.matcher(line).results().forEach(token -> pattern.append(expression(token.group())));
        return Pattern.compile(pattern.toString());
    }

    private static String expression(String token) {
        if (token.contains(OMISSION)) {
            return ".*";
        }
        if (token.isBlank()) {
            return "\\s+";
        }
        return token.matches(NUMBER) ? NUMBER : Pattern.quote(token);
    }
}
