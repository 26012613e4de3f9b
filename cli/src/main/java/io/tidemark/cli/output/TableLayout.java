package io.tidemark.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The headings of a table's columns, and which of them it shows in which order. Columns are known by their JSON names. */
final class TableLayout {
    static final int WIDTH_MAX = 100;
    static final String GAP = "  ";

    /** The columns whose values are coloured. */
    static final Set<String> STATUSES = Set.of("status", "state", "role", "verdict", "memberVerdict");

    /** The columns with sentences, which come last and wrap. */
    static final Set<String> SENTENCES = Set.of("reason", "trouble", "problem", "why", "what");

    /** The narrowest column of sentences for which other columns are left out. */
    private static final int SENTENCE_WIDTH_MIN = 28;

    /** The columns that say what a row is about. A status follows those with which a table begins. */
    private static final Set<String> SUBJECTS =
            Set.of("broker", "topic", "group", "queueId", "name", "role", "address");

    private static final Set<String> EARLY = Set.of("status", "lag", "lagTime", "memberVerdict");

    /** The columns that a table can do without, least useful first. */
    private static final List<String> DISPENSABLE = List.of(
            "committed",
            "token",
            "acting",
            "backwards",
            "brokers",
            "topics",
            "tableHash",
            "subject",
            "undoes",
            "epoch",
            "writtenBy",
            "clusterId",
            "bytes",
            "written",
            "moved",
            "address",
            "term",
            "account",
            "unseenChanges",
            "positions",
            "version",
            "deadLetters",
            "rocketMqVersion",
            "pluginVersion",
            "client",
            "queueEnd",
            "held",
            "applied",
            "lagTime");

    private static final Map<String, String> HEADINGS = Map.of(
            "rocketMqVersion", "ROCKETMQ",
            "pluginVersion", "PLUG-IN",
            "memberVerdict", "VERDICT",
            "lastWriteAgeMillis", "LAST WRITE",
            "formatLevelMax", "HIGHEST LEVEL");

    private TableLayout() {}

    /** {@code queueId} becomes {@code QUEUE ID}. A table shows milliseconds with their unit, so headings have none. */
    static String heading(String column) {
        return HEADINGS.getOrDefault(
                column,
                column.replaceFirst("Millis$", "").replaceAll("([A-Z])", " $1").toUpperCase(Locale.ROOT));
    }

    /** Returns the columns with the status early, and the sentences last. */
    static List<String> ordered(List<String> columns) {
        long subjects = columns.stream().takeWhile(SUBJECTS::contains).count();
        return columns.stream()
                .sorted(Comparator.comparingInt(column -> columns.indexOf(column) < subjects
                        ? 0
                        : EARLY.contains(column) ? 1 : SENTENCES.contains(column) ? 3 : 2))
                .toList();
    }

    /**
     * Leaves out columns until the rest fit, if they can.
     *
     * @param redundant the columns to leave out first
     */
    static List<String> fitting(List<String> columns, ToIntFunction<String> width, List<String> redundant) {
        List<String> shown = new ArrayList<>(columns);
        for (String column :
                Stream.concat(redundant.stream(), DISPENSABLE.stream()).toList()) {
            int total = shown.stream()
                    .mapToInt(each ->
                            Math.min(width.applyAsInt(each), SENTENCES.contains(each) ? SENTENCE_WIDTH_MIN : WIDTH_MAX)
                                    + GAP.length())
                    .sum();
            if (total - GAP.length() > WIDTH_MAX
                    && !(SUBJECTS.contains(column) && !redundant.contains(column) && columns.indexOf(column) < 2)) {
                shown.remove(column);
            }
        }
        return shown;
    }

    /** Breaks a text at its spaces into lines of at most this width, or of at least the narrowest column of sentences. */
    static List<String> wrapped(String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ", -1)) {
            if (!line.isEmpty() && line.length() + 1 + word.length() > Math.max(width, SENTENCE_WIDTH_MIN)) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
