package io.tidemark.cli.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.core.file.NotTextException;
import io.tidemark.core.file.Quotes;
import io.tidemark.core.file.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * A node's settings file, whose entries can be changed one by one. All other bytes stay, except that UTF-16 becomes
 * UTF-8. As on a node, a value may have quotes and a comment. Only values in ASCII are read correctly.
 */
final class SettingsText {

    private static final Pattern AFTER_LINE = Pattern.compile("(?<=\n)|(?<=\r)(?!\n)");
    private static final Pattern COMMENT = Pattern.compile("\\s*[#!]");
    private static final Pattern INLINE_COMMENT = Pattern.compile("\\s#");
    private static final String BYTE_ORDER_MARK = "\357\273\277";

    private final List<Entry> entries = new ArrayList<>();

    /**
     * One logical line.
     *
     * @param text its bytes, one character each, with the line's end
     * @param key "" for a comment, a blank line or a malformed one, which the node reports
     */
    private record Entry(String text, String key, String value) {

        static Entry parse(String text) throws IOException {
            Properties one = new Properties();
            try {
                one.load(new StringReader(text.replace(BYTE_ORDER_MARK, "")));
            } catch (IllegalArgumentException malformedEscape) {
                return new Entry(text, "", "");
            }
            String key = one.stringPropertyNames().stream().findFirst().orElse("");
            String value = INLINE_COMMENT.split(one.getProperty(key, ""), 2)[0].strip();
            return new Entry(text, key, Quotes.inside(value).orElse(value));
        }

        String lineEnd() {
            return text.endsWith("\r\n") ? "\r\n" : text.endsWith("\r") ? "\r" : text.endsWith("\n") ? "\n" : "";
        }
    }

    private SettingsText() {}

    static SettingsText read(Path file) throws IOException {
        SettingsText settings = new SettingsText();
        StringBuilder entry = new StringBuilder();
        for (String line : AFTER_LINE.split(bytesOf(file), -1)) {
            boolean isComment = entry.isEmpty()
                    && COMMENT.matcher(line.replace(BYTE_ORDER_MARK, "")).lookingAt();
            entry.append(line);
            if (isComment || !isContinued(line)) {
                settings.entries.add(Entry.parse(entry.toString()));
                entry.setLength(0);
            }
        }
        settings.entries.add(Entry.parse(entry.toString()));
        return settings;
    }

    private static String bytesOf(Path file) throws IOException {
        String bytes = Files.readString(file, ISO_8859_1);
        try {
            return bytes.indexOf(0) < 0
                    ? bytes
                    : new String((String.join("\n", TextFile.lines(file)) + "\n").getBytes(UTF_8), ISO_8859_1);
        } catch (NotTextException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** An odd number of backslashes continues a line. */
    private static boolean isContinued(String line) {
        return line.replaceAll("[\r\n]", "").replace("\\\\", "").endsWith("\\");
    }

    /** Returns the last value of a key. */
    Optional<String> get(String key) {
        return entries.stream()
                .filter(entry -> entry.key.equals(key))
                .map(Entry::value)
                .reduce((earlier, later) -> later);
    }

    /** Rewrites each entry of a key that has another value. */
    void replace(String key, String value) {
        entries.replaceAll(entry -> entry.key.equals(key) && !entry.value.equals(value)
                ? new Entry(key + "=" + value + entry.lineEnd(), key, value)
                : entry);
    }

    /** Adds an entry after the one of {@code neighbour}. Does nothing if that is absent. */
    void addIfAbsent(String key, String value, String neighbour) {
        int index = entries.stream().map(Entry::key).toList().indexOf(neighbour);
        if (index >= 0 && get(key).isEmpty()) {
            String end = entries.get(index).lineEnd();
            entries.add(index + 1, new Entry((end.isEmpty() ? "\n" : "") + key + "=" + value + end, key, value));
        }
    }

    void write(Path file) throws IOException {
        Files.writeString(
                file, String.join("", entries.stream().map(Entry::text).toList()), ISO_8859_1);
    }
}
