package io.tidemark.cli.file;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits delimited text into records of trimmed cells, in bounded memory, and tracks their line numbers. */
final class CsvLines implements Closeable {

    /** Longest record, in characters. */
    static final int LENGTH_MAX = 1 << 18;

    private static final CsvFactory CSV = CsvFactory.builder()
            .enable(CsvParser.Feature.TRIM_SPACES)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxStringLength(LENGTH_MAX).build())
            .build();

    private final CsvParser parser;
    private long line;
    private long nextLine;

    /** @param firstLine the number of the text's first line in its file */
    CsvLines(Reader text, char separator, long firstLine) throws IOException {
        parser = CSV.createParser(text);
        parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
        nextLine = firstLine;
    }

    /** Returns the line on which the last record started. */
    long line() {
        return line;
    }

    /** Returns the next record's cells, or null at the end of the text. */
    @Nullable
    List<String> next() throws IOException {
        line = nextLine++;
        try {
            if (parser.nextToken() == null) {
                return null;
            }
            List<String> cells = new ArrayList<>();
            int length = 0;
            while (parser.nextToken() == JsonToken.VALUE_STRING) {
                String cell = parser.getText();
                length += cell.length() + 1;
                if (length > LENGTH_MAX) {
                    throw tooLong(line);
                }
                for (int at = cell.indexOf('\n'); at >= 0; at = cell.indexOf('\n', at + 1)) {
                    nextLine++;
                }
                cells.add(cell.replace('\u00a0', ' ').strip());
            }
            return cells;
        } catch (StreamConstraintsException e) {
            throw tooLong(line);
        } catch (JacksonException e) {
            throw new UnusableFileException(
                    "line " + line + ": a quote is not closed, or text follows the closing quote", e);
        }
    }

    static UnusableFileException tooLong(long line) {
        return new UnusableFileException("line " + line + " exceeds the limit of " + LENGTH_MAX
                + " characters, or has a quote that is not closed; expected one position per line");
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }
}
