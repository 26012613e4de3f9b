package io.tidemark.cli.file;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names that a spreadsheet takes for a number, and saves in another form, such as 007 as 7. */
public final class SpreadsheetNames {

    public static final String ADVICE =
            "a spreadsheet converts names such as 007 or 1-2, unless you open their columns as text";

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+([eE][0-9]{1,2})?");

    /** Spreadsheets keep 15 digits. Some round the others, and some drop them. */
    private static final int DIGITS = 15;

    private SpreadsheetNames() {}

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
