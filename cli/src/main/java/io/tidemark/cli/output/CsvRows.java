package io.tidemark.cli.output;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints CSV with a header line. Follows RFC 4180, except that lines end with LF. */
final class CsvRows implements RowPrinter {

    private static final CsvMapper MAPPER = CsvMapper.builder()
            .enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
            .build();

    private final SequenceWriter rows;

    CsvRows(Writer out, List<String> columns) throws IOException {
        // Written as a row, because Jackson writes its own header only with the first row, and there may be none.
        rows = MAPPER.writer(MAPPER.schema().withLineSeparator("\n")).writeValues(out);
        rows.write(columns);
    }

    @Override
    public void row(@Nullable Object... cells) throws IOException {
        rows.write(Arrays.stream(cells).map(CsvRows::value).toList());
    }

    private static Object value(@Nullable Object cell) {
        if (cell instanceof FreeText free) {
            return free.inCsv();
        } else if (cell instanceof String name) {
            // The name of a broker, topic or group may begin with a dash.
            return new FreeText(name).inCsv();
        }
        return cell instanceof List<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining("; "))
                : Objects.requireNonNullElse(cell, "");
    }

    @Override
    public void flush() throws IOException {
        rows.flush();
    }

    /** Leaves the underlying stream open. */
    @Override
    public void close() throws IOException {
        rows.close();
    }
}
