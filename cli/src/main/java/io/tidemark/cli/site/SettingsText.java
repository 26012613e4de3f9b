package io.tidemark.cli.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.core.file.PropertiesEntry;
import io.tidemark.core.file.Quotes;
import io.tidemark.core.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A node's settings file, whose entries can be changed one by one. All other bytes stay. A value may have quotes and a
 * comment. Only values in ASCII and without a blank before a '#' are read correctly.
 */
final class SettingsText {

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

        static Entry of(PropertiesEntry written) throws IOException {
            Map.Entry<String, String> entry;
            try {
                entry = written.parse().orElse(Map.entry("", ""));
            } catch (IllegalArgumentException malformedEscape) {
                return new Entry(written.text(), "", "");
            }
            String value = INLINE_COMMENT.split(entry.getValue(), 2)[0].strip();
            return new Entry(
                    written.text(), entry.getKey(), Quotes.inside(value).orElse(value));
        }

        String lineEnd() {
            return text.endsWith("\r\n") ? "\r\n" : text.endsWith("\r") ? "\r" : text.endsWith("\n") ? "\n" : "";
        }
    }

    private SettingsText() {}

    static SettingsText read(Path file) throws IOException {
        SettingsText settings = new SettingsText();
        String bytes = new String(TextFile.bytes(file), ISO_8859_1);
        if (bytes.startsWith(BYTE_ORDER_MARK)) {
            settings.entries.add(new Entry(BYTE_ORDER_MARK, "", ""));
        }
        for (PropertiesEntry written : PropertiesEntry.split(bytes.replace(BYTE_ORDER_MARK, ""))) {
            settings.entries.add(Entry.of(written));
        }
        return settings;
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
