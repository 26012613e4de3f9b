package io.tidemark.server.settings;

import io.tidemark.core.file.NotTextException;
import io.tidemark.core.file.PropertiesEntry;
import io.tidemark.core.file.Quotes;
import io.tidemark.core.file.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A properties file in UTF-8, with the line number of each entry.
 *
 * @param entries in file order; a key may occur twice
 * @param problems lines that cannot be parsed
 * @param warnings entries that were accepted but should be corrected; no warning contains a value
 */
record SettingsFile(List<Entry> entries, List<Problem> problems, List<String> warnings) {

    private static final Pattern INLINE_COMMENT = Pattern.compile("\\s#");

    /**
     * One key with its value and location.
     *
     * @param line the line in the file, or a sort key as in {@link Problem#line}
     */
    record Entry(String key, String value, String place, int line) {}

    /**
     * Reads a file.
     *
     * @throws SettingsException the file cannot be read; it is named
     */
    static SettingsFile read(Path file) throws SettingsException {
        try {
            return parse(file.toString(), TextFile.read(file));
        } catch (NoSuchFileException e) {
            throw unusable(file + ": there is no such file, expected the node's settings", e);
        } catch (NotTextException e) {
            throw unusable(file + ": " + e.getReason(), e);
        } catch (IOException e) {
            throw unusable(file + ": cannot be read, expected the node's settings: " + e.getMessage(), e);
        }
    }

    private static SettingsFile parse(String file, String text) throws IOException, SettingsException {
        List<Entry> entries = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        InlineComments comments = new InlineComments();
        int line = 1;
        for (PropertiesEntry written : PropertiesEntry.split(text)) {
            String place = file + ':' + line;
            try {
                Map.Entry<String, String> entry = written.parse().orElse(null);
                if (entry != null) {
                    String key = entry.getKey();
                    String value = comments.remove(key, entry.getValue().strip());
                    if ((key + value).indexOf(TextFile.UNDECODABLE) >= 0) {
                        throw new SettingsException(
                                List.of(place + ": is not UTF-8 text, expected a properties file in UTF-8"));
                    }
                    entries.add(new Entry(
                            key, meant(key, value, warning -> warnings.add(place + ": " + warning)), place, line));
                }
            } catch (IllegalArgumentException e) {
                problems.add(new Problem(line, place + ": cannot be read, expected key=value: " + e.getMessage()));
            }
            line += (int) written.text().lines().count();
        }
        return new SettingsFile(entries, problems, warnings);
    }

    /**
     * Removes the quotes around a value, unless a working node may depend on them: a password may contain quotes, and a
     * directory whose name has quotes may hold the node's data.
     */
    private static String meant(String key, String value, Consumer<String> warnings) {
        Optional<String> inside = Quotes.inside(value);
        if (inside.isEmpty()) {
            if (INLINE_COMMENT.matcher(value).find()) {
                warnings.accept(key + " has a '#' in its value, which does not start a comment; put comments on their"
                        + " own lines");
            }
            return value;
        } else if (Setting.isSecret(key)) {
            warnings.accept(
                    key + " is in quotes, which are part of the password; remove them unless they belong to it");
            return value;
        } else if (new File(value).exists()) {
            warnings.accept(key + " is in quotes, which are part of the path because a file of that name exists; move"
                    + " the file and remove the quotes");
            return value;
        }
        warnings.accept(key + " is in quotes, which are ignored; remove them");
        return inside.get();
    }

    private static SettingsException unusable(String problem, IOException cause) {
        return new SettingsException(List.of(problem), cause);
    }
}
