package io.tidemark.core.file;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One logical line of a properties file. {@link Properties} parses it, but cannot tell where in a file an entry is.
 *
 * @param text with its line ends
 */
public record PropertiesEntry(String text) {

    /** A comment ends with its line. In other text, a backslash escapes the next character or the line's end. */
    private static final Pattern LOGICAL_LINE =
            Pattern.compile("(?s)(?!\\z)([ \t\f]*[#!][^\r\n]*|(?:[^\\\\\r\n]++|\\\\(?:\r\n|.|\\z))*+)(\r\n|\r|\n|\\z)");

    /** Splits a file's text without loss. */
    public static List<PropertiesEntry> split(String text) {
        return LOGICAL_LINE
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .map(PropertiesEntry::new)
                .toList();
    }

    /**
     * Returns the key and the value, or empty for a comment or a blank line.
     *
     * @throws IllegalArgumentException a Unicode escape is malformed
     */
    public Optional<Map.Entry<String, String>> parse() throws IOException {
        Properties one = new Properties();
        one.load(new StringReader(text));
        return one.stringPropertyNames().stream().findAny().map(key -> Map.entry(key, one.getProperty(key)));
    }
}
