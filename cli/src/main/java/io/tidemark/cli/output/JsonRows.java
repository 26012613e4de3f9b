package io.tidemark.cli.output;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints one JSON object per row, each on its own line so that grep works. */
final class JsonRows implements RowPrinter {

    private static final JsonMapper MAPPER = new JsonMapper();

    private final PrintWriter out;
    private final List<String> columns;
    private final boolean asArray;
    private String before = "[\n  ";

    /** @param asArray whether the objects form an array; otherwise the output is JSON Lines */
    JsonRows(PrintWriter out, List<String> columns, boolean asArray) {
        this.out = out;
        this.columns = columns;
        this.asArray = asArray;
    }

    @Override
    public void row(@Nullable Object... cells) throws IOException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            object.put(columns.get(i), cells[i] instanceof FreeText free ? free.text() : cells[i]);
        }
        String json = new FreeText(MAPPER.writeValueAsString(object)).toString();
        out.print(asArray ? before + json : json + "\n");
        before = ",\n  ";
    }

    @Override
    public void flush() {
        out.flush();
    }

    @Override
    public void close() {
        if (asArray) {
            out.println(before.startsWith("[") ? "[]" : "\n]");
        }
        out.flush();
    }
}
