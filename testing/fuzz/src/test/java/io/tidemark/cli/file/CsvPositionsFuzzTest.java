package io.tidemark.cli.file;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.cli.connect.DefaultBroker;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import io.tidemark.fuzz.InputFile;
import io.tidemark.table.snapshot.SnapshotFormatException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tables that an operator imports: exports, spreadsheets and pasted output of other tools.
 *
 * <p>Allocation is not bounded here, because each title or rejected line makes kilobytes of short-lived garbage. CSV has no
 * length fields, and {@link HeapBudget} limits what the reader keeps.
 */
class CsvPositionsFuzzTest {

    private static final String HEADER = "broker,topic,group,queueId,offset\n";

    @AutoClose
    final InputFile input = new InputFile();

    static Stream<byte[]> tables() {
        return Stream.of(
                        HEADER + ",orders,billing,0,7\nbroker-b,%RETRY%billing,billing,1,9223372036854775807\n",
                        "Report\r\n\r\nTopic;Consumer Group;QID;Offset\r\n\"orders\";billing;0;\"1,000\"\r\n",
                        "GROUP\tTOPIC\tPARTITION\tCURRENT-OFFSET\ng\tt\t0\t1.5E3\ng\tt\t0\t-1\n",
                        "| topic | group | queue | offset |\n|---|---|---|---|\n| t | g | 2 | 3.0 |\n")
                .flatMap(table -> Stream.of(table.getBytes(UTF_8), table.getBytes(UTF_16)));
    }

    /** Writes the positions without quotes, as an export does. */
    @MethodSource("tables")
    @FuzzTest
    void acceptedPositionsSurviveARoundTrip(byte[] bytes) throws IOException {
        PositionFile accepted = read(input.holding(bytes));
        if (accepted == null) {
            return;
        }
        StringBuilder export = new StringBuilder(HEADER);
        for (Position position : accepted.positions()) {
            String row = position.key().row();
            export.append(String.join(",", RowKey.broker(row), RowKey.topic(row), RowKey.group(row)));
            export.append("," + position.key().queueId() + "," + position.offset() + "\n");
        }

        PositionFile again = read(input.holding(export.toString().getBytes(UTF_8)));

        assertNotNull(again);
        assertEquals(0, again.rejected().count());
        assertEquals(accepted.positions(), again.positions());
    }

    private static @Nullable PositionFile read(Path file) throws IOException {
        try {
            return new CsvPositions(new DefaultBroker("broker-a"), "", false, HeapBudget.ofJvm())
                    .read(new io.tidemark.cli.file.InputFile(file, false));
        } catch (UnusableFileException | SnapshotFormatException e) {
            return null;
        }
    }
}
