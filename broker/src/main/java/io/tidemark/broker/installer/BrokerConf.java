package io.tidemark.broker.installer;

import io.tidemark.broker.settings.WrittenSettings;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of a broker's settings file. An edit keeps every byte outside the entries that it adds or removes. Immutable.
 *
 * <p>The file has two readers. RocketMQ's {@code BrokerStartup} loads it as Java properties in ISO 8859-1, so a byte order
 * mark is part of the first key. The plug-in skips that mark, and decodes UTF-8.
 */
final class BrokerConf {
    private static final String HEADING = "# Tidemark";
    private static final Pattern PLUGIN_KEY = Pattern.compile("tidemark\\w+");
    private static final Pattern COMMENT = Pattern.compile("[ \t\f]*[#!]");

    private final Path file;
    private final String raw;

    BrokerConf(Path file, String raw) {
        this.file = file;
        this.raw = raw;
    }

    static BrokerConf read(Path file) throws IOException, Refusal {
        String raw = Lines.readRaw(file);
        if (raw.indexOf('\0') >= 0) {
            throw Refusal.ofFile(file + " is UTF-16 or binary, which RocketMQ cannot read. Save it as UTF-8.");
        }
        return new BrokerConf(file, raw);
    }

    String raw() {
        return raw;
    }

    /** Returns a setting as RocketMQ reads it, trimmed, or null if it is absent. */
    @Nullable
    String ofRocketMq(String key) {
        String value = load(raw).getProperty(key);
        return value == null ? null : value.trim();
    }

    String ofRocketMq(String key, String absent) {
        String value = ofRocketMq(key);
        return value == null ? absent : value;
    }

    /** Whether a key is written, but RocketMQ misses it because of a byte order mark. */
    boolean hidesBehindMark(String key) {
        return !load(raw).containsKey(key) && load(Lines.decode(raw)).containsKey(key);
    }

    WrittenSettings ofPlugin() {
        return new WrittenSettings(load(Lines.decode(raw)), new Properties());
    }

    /** Returns all settings whose key begins as the plug-in's keys do. */
    Properties pluginEntries() {
        Properties entries = load(Lines.decode(raw));
        entries.keySet().removeIf(key -> !isPluginKey(WrittenSettings.key(key.toString())));
        return entries;
    }

    /** Whether RocketMQ can load the file. It cannot if a Unicode escape is malformed. */
    boolean isLoadable() {
        try {
            loadStrictly(raw);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Puts settings at the top, where the end of the file does not matter, and removes the entries that they replace. */
    BrokerConf with(Map<String, String> settings, String obsoleteKey) throws Refusal {
        StringBuilder top = new StringBuilder(HEADING + '\n');
        settings.forEach((key, value) -> top.append(key + '=' + escape(value) + '\n'));
        return new BrokerConf(file, top + without(key -> settings.containsKey(key) || key.equals(obsoleteKey)));
    }

    BrokerConf withoutPlugin() throws Refusal {
        return new BrokerConf(file, without(BrokerConf::isPluginKey));
    }

    /** Goes by keys and not by a marked block, because RocketMQ may reorder the file. */
    private String without(Predicate<String> isRemoved) throws Refusal {
        List<String> entries = entries();
        StringBuilder kept = new StringBuilder();
        StringBuilder removed = new StringBuilder();
        for (int i = 0; i < entries.size(); i++) {
            String entry = entries.get(i);
            boolean isHeading = Lines.decode(entry).trim().equals(HEADING) && i + 1 < entries.size();
            (isRemoved.test(keyOf(isHeading ? entries.get(i + 1) : entry)) ? removed : kept).append(entry);
        }
        requireIntact(kept.toString(), removed.toString(), isRemoved);
        return kept.toString();
    }

    /** Checks {@link #entries} against the real parser, whose handling of odd continuations differs between Java's releases. */
    private void requireIntact(String kept, String removed, Predicate<String> isRemoved) throws Refusal {
        Properties before = load(raw);
        Properties after = load(kept);
        before.keySet().removeAll(load(removed).keySet());
        after.keySet().removeAll(load(removed).keySet());
        if (!before.equals(after)
                || load(Lines.decode(kept)).stringPropertyNames().stream()
                        .map(WrittenSettings::key)
                        .anyMatch(isRemoved)) {
            throw Refusal.ofFile("cannot tell which lines of " + file
                    + " are the plug-in's. Join the lines that end in a backslash.");
        }
    }

    /** Splits the file into comments, blank lines, and settings with their continuation lines. */
    private List<String> entries() {
        List<String> entries = new ArrayList<>();
        StringBuilder entry = new StringBuilder();
        for (String line : Lines.of(raw)) {
            boolean isComment = entry.length() == 0 && COMMENT.matcher(line).lookingAt();
            entry.append(line);
            if (isComment || !isContinued(line)) {
                entries.add(entry.toString());
                entry.setLength(0);
            }
        }
        if (entry.length() > 0) {
            entries.add(entry.toString());
        }
        return entries;
    }

    /** An odd number of backslashes continues a line. */
    private static boolean isContinued(String line) {
        String text = line.replace("\r", "").replace("\n", "");
        int start = text.length();
        while (start > 0 && text.charAt(start - 1) == '\\') {
            start--;
        }
        return (text.length() - start) % 2 == 1;
    }

    /** Returns an entry's key as the plug-in reads it, or "" for a comment or a blank line. */
    private static String keyOf(String entry) {
        return load(Lines.decode(entry)).stringPropertyNames().stream()
                .map(WrittenSettings::key)
                .findFirst()
                .orElse("");
    }

    private static boolean isPluginKey(String key) {
        return PLUGIN_KEY.matcher(key).matches();
    }

    /** Writes ASCII, which both readers take alike. */
    private static String escape(String value) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            escaped.append(each < ' ' || each > '~' || each == '\\' ? String.format("\\u%04x", (int) each) : each);
        }
        return escaped.toString();
    }

    /** Also reads a file that is not {@link #isLoadable loadable}, because an edit may remove the malformed entry. */
    private static Properties load(String text) {
        try {
            return loadStrictly(text);
        } catch (IllegalArgumentException e) {
            return loadStrictly(text.replaceAll("\\\\u(?!\\p{XDigit}{4})", "\\\\U"));
        }
    }

    private static Properties loadStrictly(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }
}
