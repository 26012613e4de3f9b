package io.tidemark.cli.output;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints a text table. Each column is as wide as its widest cell, and numeric columns are right-aligned. */
final class TextTable implements RowPrinter {

    private static final String GAP = "  ";

    private final PrintWriter out;
    private final List<List<String>> rows = new ArrayList<>();
    private final boolean[] texts;
    private final int[] widths;

    TextTable(PrintWriter out, List<String> columns) {
        this.out = out;
        texts = new boolean[columns.size()];
        widths = new int[columns.size()];
        rows.add(columns.stream().map(TextTable::heading).toList());
    }

    /** {@code queueId} becomes {@code QUEUE ID}. */
    private static String heading(String column) {
        return column.replaceAll("([A-Z])", " $1").toUpperCase(Locale.ROOT);
    }

    /** Buffers a row, because the widths are known only at the end. Null and "" are shown as a dash. */
    @Override
    public void row(@Nullable Object... cells) {
        for (int column = 0; column < texts.length; column++) {
            Object cell = cells[column];
            texts[column] |= cell != null && !(cell instanceof Number);
        }
        rows.add(Arrays.stream(cells)
                .map(cell -> new FreeText(text(cell)).toString())
                .toList());
    }

    private static String text(@Nullable Object cell) {
        if (cell == null || cell.toString().isEmpty()) {
            return "-";
        } else if (cell instanceof List<?> list) {
            return list.stream().map(String::valueOf).collect(Collectors.joining("; "));
        } else if (cell instanceof Boolean yes) {
            return yes ? "yes" : "no";
        }
        return cell.toString();
    }

    @Override
    public void close() {
        flush();
    }

    /** Prints the buffered rows. Later rows may widen a column, but never narrow it. */
    @Override
    public void flush() {
        for (List<String> row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String cell = row.get(column);
                String padding = " ".repeat(widths[column] - cell.length());
                line.append(texts[column] ? cell + padding : padding + cell).append(GAP);
            }
            out.println(line.toString().stripTrailing());
        }
        rows.clear();
    }
}
