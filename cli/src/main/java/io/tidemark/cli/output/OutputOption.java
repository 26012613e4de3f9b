package io.tidemark.cli.output;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of every command that prints data. */
public final class OutputOption {

    @Option(
            names = {"-o", "--output"},
            defaultValue = "table",
            paramLabel = "FORMAT",
            description =
                    "table, wide (a table with all columns), json or csv. Field names in json and csv are stable. Default: ${DEFAULT-VALUE}.")
    private OutputFormat format = OutputFormat.table;

    private @Nullable Function<List<String>, RowPrinter> json;

    /** Passes JSON rows to other printers, which get the columns. */
    public void redirectJson(Function<List<String>, RowPrinter> printers) {
        json = printers;
    }

    public OutputFormat format() {
        return format;
    }

    /** Returns whether the output is a table for human readers, which may come with extra messages. */
    public boolean forPeople() {
        return format == OutputFormat.table || format == OutputFormat.wide;
    }

    /** Creates a printer for these columns on standard output. */
    public RowPrinter rows(Terminal terminal, List<String> columns) throws IOException {
        return format == OutputFormat.json && json != null ? json.apply(columns) : format.rows(terminal, columns);
    }

    /** Creates a printer for rows that have no end. JSON is printed as JSON Lines, because an array would never close. */
    public RowPrinter endlessRows(Terminal terminal, List<String> columns) throws IOException {
        return format == OutputFormat.json ? new JsonRows(terminal.out(), columns, false) : rows(terminal, columns);
    }
}
