package io.tidemark.testkit.table;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table of results, written as Markdown or as aligned text. Add all columns before the first row. Not thread-safe. */
public final class Table {

    private record Column(String heading, boolean rightAligned) {}

    private final List<Column> columns = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();

    /** Formats a number with thousands separators and a decimal point, whatever the default locale is. */
    public static String number(double value, int decimals) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    /** Adds left-aligned columns. */
    public Table left(String... headings) {
        Arrays.stream(headings).forEach(heading -> columns.add(new Column(heading, false)));
        return this;
    }

    /** Adds right-aligned columns. */
    public Table right(String... headings) {
        Arrays.stream(headings).forEach(heading -> columns.add(new Column(heading, true)));
        return this;
    }

    /** Adds a row with one cell per column. */
    public void row(Object... cells) {
        row(Arrays.asList(cells));
    }

    /** Adds a row with one cell per column. */
    public void row(List<?> cells) {
        if (cells.size() != columns.size()) {
            throw new IllegalArgumentException("cells=" + cells + ", expected " + columns.size() + " cells");
        }
        rows.add(cells.stream().map(Object::toString).toList());
    }

    /** Returns the lines of a Markdown table. */
    public List<String> markdown() {
        List<String> rule = columns.stream()
                .map(column -> column.rightAligned() ? "---:" : "---")
                .toList();
        return Stream.concat(Stream.of(headings(), rule), rows.stream())
                .map(Table::markdownLine)
                .toList();
    }

    /** Returns lines for a terminal. Each column is as wide as its longest cell. */
    public List<String> text() {
        List<List<String>> all =
                Stream.concat(Stream.of(headings()), rows.stream()).toList();
        int[] widths = new int[columns.size()];
        for (List<String> cells : all) {
            Arrays.setAll(widths, i -> Math.max(widths[i], cells.get(i).length()));
        }
        return all.stream().map(cells -> textLine(cells, widths)).toList();
    }

    private List<String> headings() {
        return columns.stream().map(Column::heading).toList();
    }

    private static String markdownLine(List<String> cells) {
        return cells.stream()
                .map(cell -> cell.isEmpty() ? " " : " " + cell.replace("|", "\\|") + " ")
                .collect(joining("|", "|", "|"));
    }

    private String textLine(List<String> cells, int[] widths) {
        return IntStream.range(0, widths.length)
                .mapToObj(i -> {
                    String padding = " ".repeat(widths[i] - cells.get(i).length());
                    return columns.get(i).rightAligned() ? padding + cells.get(i) : cells.get(i) + padding;
                })
                .collect(joining("  "))
                .stripTrailing();
    }
}
