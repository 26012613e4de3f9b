package io.tidemark.cli.output;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints a JSON array with one object per row, each on its own line so that grep works. */
final class JsonRows implements RowPrinter {

    private static final JsonMapper MAPPER = new JsonMapper();

    private final PrintWriter out;
    private final List<String> columns;
    private String before = "[\n  ";

    JsonRows(PrintWriter out, List<String> columns) {
        this.out = out;
        this.columns = columns;
    }

    @Override
    public void row(@Nullable Object... cells) throws IOException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            object.put(columns.get(i), cells[i]);
        }
        out.print(before + MAPPER.writeValueAsString(object));
        before = ",\n  ";
    }

    @Override
    public void close() {
        out.println(before.startsWith("[") ? "[]" : "\n]");
    }
}
