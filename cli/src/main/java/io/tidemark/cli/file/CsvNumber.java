package io.tidemark.cli.file;

import io.tidemark.core.file.Excerpt;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a whole number as spreadsheets format it, but only where the value is certain. */
final class CsvNumber {

    private static final Pattern ZERO_FRACTION = Pattern.compile("([0-9]+)[.,]0{1,2}");
    private static final Pattern GROUPED = Pattern.compile("[1-9][0-9]{0,2}([,.' ])[0-9]{3}(?:\\1[0-9]{3}){0,5}");
    private static final Pattern AMBIGUOUS = Pattern.compile("[0-9]{1,3}[.,]000");
    private static final Pattern EXPONENT = Pattern.compile("[0-9.,]+[eE][+-]?[0-9]+");

    private CsvNumber() {}

    /** @throws NumberFormatException names the column, the value and the remedy */
    static long parse(CsvColumn column, String cell) {
        if (isDigits(cell)) {
            return parse(column, cell, cell);
        }
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC); // turns no-break spaces into spaces
        Matcher zeroFraction = ZERO_FRACTION.matcher(text);
        Matcher grouped = GROUPED.matcher(text);
        if (AMBIGUOUS.matcher(text).matches()) {
            throw invalid(column, cell, "digits only: the separator may mark thousands or decimals");
        } else if (EXPONENT.matcher(text).matches()) {
            throw invalid(column, cell, "all digits: spreadsheets round this notation, so format the column as text");
        } else if (zeroFraction.matches()) {
            return parse(column, cell, zeroFraction.group(1));
        }
        return parse(column, cell, grouped.matches() ? text.replace(grouped.group(1), "") : text);
    }

    private static boolean isDigits(String cell) {
        for (int i = 0; i < cell.length(); i++) {
            if (!Character.isDigit(cell.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static long parse(CsvColumn column, String cell, String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            NumberFormatException invalid = invalid(column, cell, "a whole number");
            invalid.initCause(e);
            throw invalid;
        }
    }

    private static NumberFormatException invalid(CsvColumn column, String cell, String expected) {
        return new NumberFormatException(column + "=" + Excerpt.of(cell) + ", expected " + expected);
    }
}
