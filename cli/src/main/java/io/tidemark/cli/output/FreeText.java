package io.tidemark.cli.output;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A cell with text that another user chose, such as a reason. JSON keeps its value; the other formats keep a terminal
 * or spreadsheet from interpreting it.
 */
public record FreeText(String text) {

    /** Matches text that a spreadsheet would evaluate as a formula. */
    private static final Pattern FORMULA = Pattern.compile("\\s*[=+@-]");

    /** Matches control characters, line separators, and invisible characters such as those that reverse text. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** Returns the text on one line, with each control or invisible character written as an escape sequence of JSON. */
    @Override
    public String toString() {
        return isPrintableAscii()
                ? text
                : CONTROL.matcher(text).replaceAll(control -> Matcher.quoteReplacement(escape(control.group())));
    }

    /** Nearly every cell is, and the pattern would take a quarter of the time of a large listing. */
    private boolean isPrintableAscii() {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static String escape(String control) {
        return control.equals("\n")
                ? "\\n"
                : control.chars()
                        .mapToObj(unit -> String.format(Locale.ROOT, "\\u%04x", unit))
                        .collect(Collectors.joining());
    }

    /** Returns the text for CSV, where a leading apostrophe keeps a formula inert. */
    String inCsv() {
        return (FORMULA.matcher(text).lookingAt() ? "'" : "") + this;
    }
}
