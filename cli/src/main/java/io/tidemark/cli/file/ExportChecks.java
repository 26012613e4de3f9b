package io.tidemark.cli.file;

import io.tidemark.core.file.Excerpt;
import io.tidemark.core.offset.Position;
import io.tidemark.table.TableHash;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * The checksums that an export writes, one for each position. A checksum covers the cluster, the position's names and its
 * offset, so an export is untouched only in the cluster and on the broker that it came from.
 */
final class ExportChecks implements Baseline {

    /** 48 bits, which JSON tools keep exactly. */
    private static final int DIGITS = 12;

    /** A CSV cell also has a checksum of the names alone, which shows a changed name even beside an edited offset. */
    private static final int NAME_DIGITS = 4;

    /** A CSV cell ends with the time of the export in milliseconds, unless 0.9.0 has written it. */
    private static final int TIME_DIGITS = 12;

    /** The letter keeps spreadsheets from reading a cell as a number. */
    private static final Pattern CELL =
            Pattern.compile("[xX][0-9a-fA-F]{" + (DIGITS + NAME_DIGITS) + "}(?:[0-9a-fA-F]{" + TIME_DIGITS + "})?");

    private final long[] sorted;

    private ExportChecks(long[] sorted) {
        this.sorted = sorted;
    }

    /** Returns the baseline of a file with these checksums. */
    static Baseline of(LongStream checks) {
        long[] sorted = checks.sorted().toArray();
        return sorted.length == 0 ? new Baseline.None() : new ExportChecks(sorted);
    }

    static long check(String clusterId, String row, int queueId, long offset) {
        long rowHash = TableHash.rowHash(clusterId) + TableHash.rowHash(row);
        return TableHash.positionHash(rowHash, queueId, offset, false) >>> (Long.SIZE - 4 * DIGITS);
    }

    /** Returns a line's cell in a CSV file. */
    static String cell(long check, String row, long exportedMillis) {
        return 'x'
                + HexFormat.of().toHexDigits(check, DIGITS)
                + namesCheck(row)
                + HexFormat.of().toHexDigits(exportedMillis, TIME_DIGITS);
    }

    /** Returns the time in a cell that {@link #parse} has accepted, or 0. */
    static long millis(String cell) {
        return HexFormat.fromHexDigitsToLong(cell, 1 + DIGITS + NAME_DIGITS, cell.length());
    }

    private static String namesCheck(String row) {
        return HexFormat.of().toHexDigits(TableHash.rowHash(row), NAME_DIGITS);
    }

    /**
     * @param row the row that the cell's line names
     * @throws NumberFormatException names the column, the value and the remedy
     */
    static long parse(String cell, String row) {
        if (!CELL.matcher(cell).matches()) {
            throw new NumberFormatException(CsvColumn.exportCheck + "=" + Excerpt.of(cell)
                    + ", expected the exported value or an empty cell; a new offset belongs in the column offset");
        }
        if (!cell.substring(1 + DIGITS, 1 + DIGITS + NAME_DIGITS).equalsIgnoreCase(namesCheck(row))) {
            throw new NumberFormatException("the export had other names than " + row + "; " + SpreadsheetNames.ADVICE
                    + ". If you have changed a name on purpose, empty the line's " + CsvColumn.exportCheck);
        }
        return HexFormat.fromHexDigitsToLong(cell, 1, 1 + DIGITS);
    }

    @Override
    public boolean isUntouched(String clusterId, Position position) {
        long check = check(clusterId, position.key().row(), position.key().queueId(), position.offset());
        return Arrays.binarySearch(sorted, check) >= 0;
    }
}
