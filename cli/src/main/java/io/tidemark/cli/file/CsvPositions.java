package io.tidemark.cli.file;

import io.tidemark.cli.connect.DefaultBroker;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.snapshot.ImportedText;
import io.tidemark.table.snapshot.RefusedEntries;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One pass over a table of positions. The header is the first line that names the required columns, and it also
 * determines the separator. An invalid line is reported by its number; so is the second line of a duplicate position.
 */
final class CsvPositions {

    /** The columns that describe a position. */
    static final List<String> COLUMNS = Arrays.stream(CsvColumn.values())
            .filter(column -> column != CsvColumn.exportCheck)
            .map(CsvColumn::name)
            .toList();

    /** Lines that are searched for the header. */
    private static final int TITLE_LINES_MAX = 100;

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** The characters of a rule or code fence in a Markdown or SQL table. */
    private static final String DECORATION = "-+=:`";

    private final DefaultBroker defaultBroker;
    private final String broker;
    private final boolean selecting;
    private final HeapBudget budget;
    private final PositionsByRow positions = new PositionsByRow();
    private final RefusedEntries rejected = new RefusedEntries();
    private final LongStream.Builder checks = LongStream.builder();

    /** The last valid broker, topic and group, and their row. Consecutive lines mostly share them. */
    private List<String> lastNames = List.of();

    private String lastRow = "";

    /** The time of the latest export that a line is from, or 0. */
    private long exportedMillis;

    private record Layout(CsvHeader header, char separator) {}

    /**
     * @param broker the broker of lines that name none, or "" for the default broker
     * @param selecting whether {@code broker} applies only if the file has no broker column
     */
    CsvPositions(DefaultBroker defaultBroker, String broker, boolean selecting, HeapBudget budget) {
        this.defaultBroker = defaultBroker;
        this.broker = broker;
        this.selecting = selecting;
        this.budget = budget;
    }

    PositionFile read(InputFile input) throws IOException {
        try (BufferedReader text = new BufferedReader(new ImportedText(input.path()))) {
            List<String> titles = new ArrayList<>();
            Layout layout = findHeader(text, titles);
            CsvHeader header = layout.header();
            header.requireUnambiguous(!broker.isEmpty());
            List<String> notes = new ArrayList<>(header.notes(!broker.isEmpty()));
            if (titles.stream().anyMatch(title -> !title.isBlank())) {
                notes.add("the header is on line " + (titles.size() + 1) + "; the lines above it are ignored");
            }
            rejectPositionsAmong(titles, layout);
            try (CsvLines lines = new CsvLines(text, layout.separator(), titles.size() + 2L)) {
                for (List<String> cells = lines.next(); cells != null; cells = lines.next()) {
                    take(lines.line(), header, cells);
                }
            }
            return new PositionFile(
                    FileFormat.csv,
                    header.namesBrokers(),
                    positions.sorted(),
                    rejected,
                    notes,
                    ExportChecks.of(checks.build()),
                    exportedMillis > 0 ? Optional.of(Instant.ofEpochMilli(exportedMillis)) : input.written());
        }
    }

    /** Reads up to and including the header, and adds the lines above it to {@code titles}. */
    private static Layout findHeader(BufferedReader text, List<String> titles) throws IOException {
        List<CsvColumn> fewestMissing = new CsvHeader(List.of()).missing();
        int nearestLine = 1;
        for (int number = 1; number <= TITLE_LINES_MAX; number++) {
            String line = readLine(text, number);
            if (line == null) {
                break;
            }
            for (char separator : SEPARATORS) {
                CsvHeader header = new CsvHeader(split(line, separator));
                List<CsvColumn> missing = header.missing();
                if (missing.isEmpty()) {
                    return new Layout(header, separator);
                } else if (missing.size() < fewestMissing.size()) {
                    fewestMissing = missing;
                    nearestLine = number;
                }
            }
            titles.add(line);
        }
        throw new UnusableFileException("line " + nearestLine + " has no column "
                + fewestMissing.stream().map(CsvColumn::name).collect(Collectors.joining(", "))
                + "; expected the header " + String.join(",", COLUMNS)
                + " with commas, semicolons, tabs or pipes, or a consumerOffset.json");
    }

    /** Works like {@link BufferedReader#readLine}, with a bound on the length. */
    private static @Nullable String readLine(BufferedReader text, int number) throws IOException {
        StringBuilder line = new StringBuilder();
        int c = text.read();
        while (c >= 0 && c != '\n' && c != '\r') {
            if (line.length() == CsvLines.LENGTH_MAX) {
                throw CsvLines.tooLong(number);
            }
            line.append((char) c);
            c = text.read();
        }
        text.mark(1);
        if (c == '\r' && text.read() != '\n') {
            text.reset();
        }
        return c < 0 && line.isEmpty() ? null : line.toString();
    }

    private static List<String> split(String line, char separator) throws IOException {
        try (Reader text = new StringReader(line);
                CsvLines lines = new CsvLines(text, separator, 1)) {
            List<String> cells = lines.next();
            return cells == null ? List.of() : cells;
        } catch (UnusableFileException e) {
            return List.of(); // a title, or a quoted header with another separator
        }
    }

    /** Sorting a file moves its header below some positions, which must not be mistaken for titles. */
    private void rejectPositionsAmong(List<String> titles, Layout layout) throws IOException {
        CsvHeader header = layout.header();
        for (int i = 0; i < titles.size(); i++) {
            List<String> cells = split(titles.get(i), layout.separator());
            if (header.misalignment(cells).isEmpty()
                    && startsWithDigit(header.cell(cells, CsvColumn.queueId))
                    && startsWithDigit(header.cell(cells, CsvColumn.offset))) {
                rejected.reject("line " + (i + 1), "a position above the header; move the header to the top");
            }
        }
    }

    private static boolean startsWithDigit(String cell) {
        return !cell.isEmpty() && Character.isDigit(cell.charAt(0));
    }

    private void take(long line, CsvHeader header, List<String> cells) throws UnusableFileException {
        if (isDecoration(cells) || header.isRepeatedBy(cells)) {
            return;
        }
        Optional<String> misalignment = header.misalignment(cells);
        if (misalignment.isPresent()) {
            rejected.reject("line " + line, misalignment.get());
            return;
        }
        try {
            int queueId = queueId(header.cell(cells, CsvColumn.queueId));
            String row = row(
                    broker(header, cells), header.cell(cells, CsvColumn.topic), header.cell(cells, CsvColumn.group));
            PositionKey key = new PositionKey(row, queueId);
            long offset = CsvNumber.parse(CsvColumn.offset, header.cell(cells, CsvColumn.offset));
            String check = header.cell(cells, CsvColumn.exportCheck);
            if (!check.isEmpty()) {
                checks.add(ExportChecks.parse(check, row));
                exportedMillis = Math.max(exportedMillis, ExportChecks.millis(check));
            }
            if (positions.add(new Position(key, offset))) {
                budget.addPosition(key.row());
            } else {
                rejected.reject("line " + line, "duplicate of a position on an earlier line");
            }
        } catch (InvalidPositionException | NumberFormatException e) {
            rejected.reject("line " + line, String.valueOf(e.getMessage()));
        }
    }

    private static boolean isDecoration(List<String> cells) {
        for (String cell : cells) {
            for (int i = 0; i < cell.length(); i++) {
                if (DECORATION.indexOf(cell.charAt(i)) < 0) {
                    return false;
                }
            }
        }
        return true;
    }

    private String row(String brokerName, String topic, String group) {
        List<String> names = List.of(brokerName, topic, group);
        if (!names.equals(lastNames)) {
            lastRow = RowKey.of(brokerName, topic, group);
            lastNames = names;
        }
        return lastRow;
    }

    /** Tidemark's tables print an empty cell as a dash. */
    private String broker(CsvHeader header, List<String> cells) {
        String cell = header.cell(cells, CsvColumn.broker);
        String unnamed = selecting && header.namesBrokers() ? "" : broker;
        return defaultBroker.inPositions(cell.isEmpty() || cell.equals("-") ? unnamed : cell);
    }

    private static int queueId(String cell) {
        long number = CsvNumber.parse(CsvColumn.queueId, cell);
        if (number < 0 || number > PositionKey.QUEUE_ID_MAX) {
            throw new NumberFormatException("queueId=" + number + ", expected 0 to " + PositionKey.QUEUE_ID_MAX);
        }
        return (int) number;
    }
}
