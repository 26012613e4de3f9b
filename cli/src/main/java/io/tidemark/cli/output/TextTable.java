package io.tidemark.cli.output;

import io.tidemark.core.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints a text table in a {@link TableLayout}. Each column is as wide as its widest cell, and numbers are right-aligned. */
final class TextTable implements RowPrinter {
    private final Terminal terminal;
    private final List<String> columns;
    private final boolean isWide;
    private final List<Map<String, String>> rows = new ArrayList<>();
    private final Set<String> texts = new HashSet<>();
    private final Map<String, Integer> widths = new HashMap<>();

    /** Empty until the first rows are printed. */
    private List<String> shown = List.of();

    /** @param isWide whether to show all columns, and not to wrap */
    TextTable(Terminal terminal, List<String> columns, boolean isWide) {
        this.terminal = terminal;
        this.columns = columns;
        this.isWide = isWide;
        columns.forEach(column -> widths.put(column, TableLayout.heading(column).length()));
    }

    /** Buffers a row, because the widths are known only at the end. Null and "" are shown as a dash. */
    @Override
    public void row(@Nullable Object... cells) {
        Map<String, String> row = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            String column = columns.get(i);
            String text = new FreeText(text(column, cells[i])).toString();
            if (cells[i] != null && !(cells[i] instanceof Number)) {
                texts.add(column);
            }
            widths.merge(column, text.length(), Math::max);
            row.put(column, text);
        }
        rows.add(row);
    }

    private static String text(String column, @Nullable Object cell) {
        if (cell == null || cell.toString().isEmpty()) {
            return "-";
        } else if (cell instanceof List<?> list) {
            return list.stream().map(String::valueOf).collect(Collectors.joining("; "));
        } else if (cell instanceof Boolean yes) {
            return yes ? "yes" : "no";
        } else if (cell instanceof Long millis && column.endsWith("Millis")) {
            return millis < 1_000 ? millis + "ms" : Words.duration(Duration.ofMillis(millis));
        }
        return cell.toString();
    }

    @Override
    public void close() {
        flush();
    }

    /** Prints the buffered rows. The first ones decide on the columns. Later rows may widen a column, but never narrow it. */
    @Override
    public void flush() {
        if (shown.isEmpty()) {
            List<String> ordered = TableLayout.ordered(columns);
            shown = isWide ? ordered : TableLayout.fitting(ordered, this::width, redundant());
            print(TableLayout::heading);
        }
        rows.forEach(row -> print(column -> row.getOrDefault(column, "")));
        rows.clear();
    }

    /** Returns the columns that say little: a group, or a read's revision, that all rows share. */
    private List<String> redundant() {
        return columns.stream()
                .filter(column -> {
                    Set<String> values = rows.stream()
                            .map(row -> row.getOrDefault(column, ""))
                            .collect(Collectors.toSet());
                    boolean isContext =
                            columns.indexOf(column) > 0 && (column.equals("group") || column.equals("revision"));
                    return isContext && values.size() == 1;
                })
                .toList();
    }

    private int width(String column) {
        return widths.getOrDefault(column, 0);
    }

    private void print(UnaryOperator<String> cells) {
        StringBuilder line = new StringBuilder();
        int indent = 0;
        for (String column : shown) {
            String cell = cells.apply(column);
            String padding = " ".repeat(width(column) - cell.length());
            if (!isWide && TableLayout.SENTENCES.contains(column) && column.equals(shown.get(shown.size() - 1))) {
                String lineBreak = System.lineSeparator() + " ".repeat(indent);
                line.append(String.join(lineBreak, TableLayout.wrapped(cell, TableLayout.WIDTH_MAX - indent)));
            } else {
                String text = TableLayout.STATUSES.contains(column) ? terminal.coloured(cell) : cell;
                line.append(texts.contains(column) ? text + padding : padding + text)
                        .append(TableLayout.GAP);
            }
            indent += width(column) + TableLayout.GAP.length();
        }
        terminal.out().println(line.toString().stripTrailing());
    }
}
