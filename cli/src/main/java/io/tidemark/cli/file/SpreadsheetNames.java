package io.tidemark.cli.file;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names that a spreadsheet takes for a number, a date or a truth value, and saves in another form: 007 as 7, or 1-2 as 2-Jan. */
public final class SpreadsheetNames {

    public static final String ADVICE =
            "a spreadsheet converts names such as 007 or 1-2, unless you open their columns as text";

    private static final Pattern VALUE =
            Pattern.compile("(?i)-?[0-9].*|true|false|(jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)[a-z]*-?[0-9]+");

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+([eE][0-9]{1,2})?");

    /** Spreadsheets keep 15 digits. Some round the others, and some drop them. */
    private static final int DIGITS = 15;

    private SpreadsheetNames() {}

    /** Whether a spreadsheet may convert this name, or may have produced it. */
    static boolean looksLikeValue(String name) {
        return VALUE.matcher(name).matches();
    }

    public static boolean isNumber(String name) {
        return NUMBER.matcher(name).matches();
    }

    /** Returns the plain numbers as which a spreadsheet may save a name. */
    public static Stream<String> savedForms(String name) {
        return Stream.of(RoundingMode.DOWN, RoundingMode.HALF_UP)
                .filter(mode -> isNumber(name))
                .map(mode -> new BigDecimal(name, new MathContext(DIGITS, mode)).toPlainString());
    }
}
