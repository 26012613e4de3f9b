package io.tidemark.broker.settings;

import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Typed access to broker.conf and the system properties, which take precedence. An empty value counts as not set. */
final class SettingValues {
    /** Includes the no-break and zero-width spaces of text copied from web pages, and byte order marks. */
    private static final String BLANKS = "[\\s\\p{Z}\\u200B\\uFEFF]";

    private static final Pattern OUTER_BLANKS = Pattern.compile("^" + BLANKS + "+|" + BLANKS + "+$");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    /** Follows a blank, which no valid value but a path contains. A secret key may start with '#'. */
    private static final Pattern COMMENT = Pattern.compile(BLANKS + "#|^#(?=\\s|$)");

    private final Properties brokerConf = new Properties();
    private final Properties system;

    /** The settings that misspelt names probably mean, by those names. */
    final Map<String, PluginSetting> misspelt = new TreeMap<>();

    /** Whether a misspelt line has the word "observe". */
    boolean misspeltAsksToObserve;

    SettingValues(Properties brokerConf, Properties system) {
        this.system = system;
        for (String written : brokerConf.stringPropertyNames()) {
            if (written.startsWith(OwnFile.LACKS_PREFIX)) {
                String key = trim(written.substring(OwnFile.LACKS_PREFIX.length()));
                addMisspelt("", key, brokerConf.getProperty(written));
                continue;
            }
            if (!PluginSetting.mayResembleAny(written)) {
                continue;
            }
            String key = trim(written);
            if (Arrays.stream(PluginSetting.values()).anyMatch(setting -> setting.key.equals(key))) {
                this.brokerConf.setProperty(key, brokerConf.getProperty(written));
            } else if (key.toLowerCase(Locale.ROOT).startsWith(PluginSetting.PREFIX)
                    || PluginSetting.resemblesAny(key)) {
                addMisspelt("", key, brokerConf.getProperty(written));
            }
        }
        for (String name : system.stringPropertyNames()) {
            if (PluginSetting.mayResembleAny(name)
                    && PluginSetting.resemblesAny(name)
                    && Arrays.stream(PluginSetting.values()).noneMatch(setting -> setting.property.equals(name))) {
                addMisspelt("-D", name, system.getProperty(name));
            }
        }
    }

    private void addMisspelt(String prefix, String name, String value) {
        // If the line lacks its "=", the secret is part of the key.
        String shown = name.replaceFirst("(?is)(secret_?key)(?!_?(file|path)$).+", "$1...");
        boolean asksToObserve = (name + ' ' + value).toLowerCase(Locale.ROOT).contains("observ");
        misspeltAsksToObserve |= asksToObserve;
        String fullName = PluginSetting.lacksPrefix(name) ? PluginSetting.PREFIX + name : name;
        misspelt.put(prefix + shown, asksToObserve ? PluginSetting.MODE : PluginSetting.nearest(fullName));
    }

    /** Removes surrounding blanks and one pair of surrounding quotes. */
    static String unwrap(String text) {
        String trimmed = trim(text);
        Matcher quoted = QUOTED.matcher(trimmed);
        return quoted.matches() ? trim(trimmed.substring(1, trimmed.length() - 1)) : trimmed;
    }

    static String trim(String text) {
        return OUTER_BLANKS.matcher(text).replaceAll("");
    }

    /** Returns the name under which the setting was given, or its key if it was not given. */
    String name(PluginSetting setting) {
        return system.getProperty(setting.property) == null ? setting.key : "-D" + setting.property;
    }

    /** Returns the value, or "" if the setting is not set. */
    String text(PluginSetting setting) {
        return readings(setting).getLast();
    }

    /** Returns the whole value, and then the value up to each '#' that may start a comment, longest first. */
    private Deque<String> readings(PluginSetting setting) {
        String value = trim(system.getProperty(setting.property, brokerConf.getProperty(setting.key, "")));
        Deque<String> readings = new ArrayDeque<>();
        Matcher quoted = QUOTED.matcher(value);
        Matcher comment = COMMENT.matcher(value);
        for (int from = quoted.lookingAt() ? quoted.end() : 0; comment.find(from); from = comment.end()) {
            readings.addFirst(unwrap(value.substring(0, comment.start())));
        }
        readings.addFirst(unwrap(value));
        return readings;
    }

    /** Whether the setting is named, even with an empty value. */
    boolean isGiven(PluginSetting setting) {
        return system.getProperty(setting.property, brokerConf.getProperty(setting.key)) != null;
    }

    boolean has(PluginSetting setting) {
        return !text(setting).isEmpty();
    }

    boolean flag(PluginSetting setting, boolean absent) {
        String text = text(setting);
        if (text.isEmpty()) {
            return absent;
        }
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw invalid(setting, text, "true or false");
        }
        return Boolean.parseBoolean(text);
    }

    int millis(PluginSetting setting, int absent, int min, int max) {
        String text = text(setting);
        if (text.isEmpty()) {
            return absent;
        }
        int millis = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
        if (millis < min || millis > max) {
            throw invalid(setting, text, "a whole number of milliseconds from " + min + " to " + max);
        }
        return millis;
    }

    /** Returns the path, or null if it is not set. A '#' in the name of an existing file starts no comment. */
    @Nullable
    Path path(PluginSetting setting) {
        String text = readings(setting).stream()
                .filter(name -> new File(name).exists())
                .findFirst()
                .orElse(text(setting));
        try {
            return text.isEmpty() ? null : Paths.get(text).toAbsolutePath();
        } catch (InvalidPathException e) {
            throw invalid(setting, text, "a file's path (" + e.getReason() + ")");
        }
    }

    IllegalArgumentException invalid(PluginSetting setting, String text, String expected) {
        String hint = text.contains("#") ? ". Put comments on a line of their own" : "";
        return new IllegalArgumentException(name(setting) + ": '" + text + "' is invalid, expected " + expected + hint);
    }

    /** @throws IllegalArgumentException if {@code given} is set and {@code needed} is not */
    void requireWith(PluginSetting given, PluginSetting needed) {
        if (has(given) && !has(needed)) {
            throw new IllegalArgumentException(
                    name(given) + " is set, but " + needed.key + " is not; set both or neither");
        }
    }
}
