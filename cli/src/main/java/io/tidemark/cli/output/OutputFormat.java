package io.tidemark.cli.output;

import java.io.IOException;
import java.util.List;

/** The output format. Column names are the JSON field names, and a table derives its headings from them. */
public enum OutputFormat {
    table,
    wide,
    json,
    csv;

    /** Creates a printer for these columns. Closing it leaves standard output open. */
    public RowPrinter rows(Terminal terminal, List<String> columns) throws IOException {
        return switch (this) {
            case table, wide -> new TextTable(terminal, columns, this == wide);
            case json -> new JsonRows(terminal.out(), columns, true);
            case csv -> new CsvRows(terminal.out(), columns);
        };
    }
}
