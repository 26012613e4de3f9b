package io.tidemark.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FreeTextTest {

    /** A right-to-left override, a zero-width space, a tag character and a C1 control, between ordinary letters. */
    private static final String TEXT = "\u00fc\u202e\u200b\udb40\udc41\u009b\u56de";

    private static final String SHOWN = "\u00fc\\u202e\\u200b\\udb40\\udc41\\u009b\u56de";

    private final StringWriter printed = new StringWriter();
    private final PrintWriter out = new PrintWriter(printed, true);

    @ParameterizedTest
    @EnumSource(OutputFormat.class)
    void everyFormatEscapesInvisibleCharacters(OutputFormat format) throws IOException {
        print(format, new FreeText(TEXT));

        assertThat(printed.toString()).contains(SHOWN);
    }

    @Test
    void jsonKeepsTheValue() throws IOException {
        print(OutputFormat.json, new FreeText(TEXT));

        assertThat(new JsonMapper().readTree(printed.toString()).at("/0/reason").asText())
                .isEqualTo(TEXT);
    }

    @Test
    void aTableEscapesPlainCellsToo() throws IOException {
        print(OutputFormat.table, List.of(TEXT));

        assertThat(printed.toString()).contains(SHOWN);
    }

    @Test
    void aMessageIsEscapedButKeepsItsLines() {
        new Terminal(out, out, false, Map.of()).say(TEXT + "\nnext");

        assertThat(printed.toString()).contains(SHOWN + "\nnext");
    }

    private void print(OutputFormat format, Object cell) throws IOException {
        try (RowPrinter rows = format.rows(new Terminal(out, out, false, Map.of()), List.of("reason"))) {
            rows.row(cell);
        }
    }
}
