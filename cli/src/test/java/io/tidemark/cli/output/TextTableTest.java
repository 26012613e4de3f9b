package io.tidemark.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TextTableTest {
    private static final List<String> DESCRIBE = List.of(
            "broker",
            "topic",
            "group",
            "queueId",
            "offset",
            "held",
            "moved",
            "committed",
            "revision",
            "status",
            "lag",
            "client");

    private static List<String> print(
            OutputFormat format,
            boolean isTerminal,
            Map<String, String> environment,
            List<String> columns,
            Object... cells)
            throws IOException {
        StringWriter out = new StringWriter();
        Terminal terminal = new Terminal(
                new PrintWriter(out), new PrintWriter(new StringWriter()), isTerminal, false, environment, () -> false);
        try (RowPrinter rows = format.rows(terminal, columns)) {
            rows.row(cells);
        }
        return out.toString().lines().toList();
    }

    private static List<String> describe(OutputFormat format, boolean isTerminal, Map<String, String> environment)
            throws IOException {
        String time = "2026-01-01T00:00:00Z";
        return print(
                format,
                isTerminal,
                environment,
                DESCRIBE,
                "broker-a",
                "orders",
                "billing",
                2,
                4_711,
                false,
                time,
                time,
                48_211,
                "STALLED",
                900,
                "10.0.0.5@41000#98765432101");
    }

    @Test
    void aTableFitsAHundredColumnsWithTheStatusEarlyAndAWideOneHasTheRest() throws IOException {
        assertThat(describe(OutputFormat.table, false, Map.of()))
                .allMatch(line -> line.length() <= 100)
                .first()
                .asString()
                .matches("BROKER +TOPIC +QUEUE ID +STATUS +LAG +OFFSET +HELD +CLIENT");
        assertThat(describe(OutputFormat.wide, false, Map.of()).get(0))
                .contains("GROUP", "MOVED", "COMMITTED", "REVISION");
    }

    @Test
    void aSentenceWrapsInItsColumn() throws IOException {
        List<String> lines = print(
                OutputFormat.table,
                false,
                Map.of(),
                List.of("reason", "revision"),
                "word ".repeat(40).strip(),
                7);

        assertThat(lines).hasSize(4).allMatch(line -> line.length() <= 100);
        assertThat(lines.get(2)).startsWith(" ".repeat(10) + "word");
    }

    @Test
    void aStatusHasColourOnlyOnATerminalThatAllowsIt() throws IOException {
        assertThat(describe(OutputFormat.table, true, Map.of()).get(1)).contains("\u001b[31mSTALLED\u001b[0m");
        assertThat(describe(OutputFormat.table, true, Map.of("NO_COLOR", "1")))
                .isEqualTo(describe(OutputFormat.table, false, Map.of()))
                .noneMatch(line -> line.contains("\u001b"));
    }
}
