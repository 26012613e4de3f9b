package io.tidemark.cli.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupPosition;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WatchPrinterTest {

    private final StringWriter out = new StringWriter();
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

    private WatchPrinter printer(long limit, boolean readerExited) throws IOException {
        Terminal terminal = new Terminal(
                new PrintWriter(out), new PrintWriter(new StringWriter()), false, false, Map.of(), () -> readerExited);
        PositionChoice all = new PositionChoice(Optional.empty(), Optional.empty(), Optional.empty(), Set.of());
        return new WatchPrinter(
                terminal,
                OutputFormat.csv.rows(terminal, WatchPrinter.COLUMNS),
                all,
                limit,
                () -> finished.complete(true));
    }

    private static GroupDescription group(long revision, Map<Integer, Long> offsets) {
        List<GroupPosition> positions = offsets.entrySet().stream()
                .map(at -> new GroupPosition(
                        PositionKey.of("", "orders", "billing", at.getKey()),
                        at.getValue(),
                        false,
                        Optional.empty(),
                        Optional.empty()))
                .toList();
        return new GroupDescription("billing", positions, revision, false);
    }

    @Test
    void printsTheChangesThatItMissedDuringAFailover() throws IOException {
        WatchPrinter printer = printer(3, false);

        printer.listed(group(10, Map.of(0, 5L, 1, 6L, 2, 7L)));
        printer.listed(group(20, Map.of(0, 5L, 1, 9L)));
        assertThat(finished).isNotDone();
        printer.listed(group(30, Map.of(0, 6L, 1, 10L)));

        assertThat(out.toString().lines().skip(1))
                .containsExactly("20,,,orders,1,6,9,3", "20,,,orders,2,7,,", "30,,,orders,0,5,6,1");
        assertThat(finished).isDone();
    }

    @Test
    void endsWhenTheOutputHasNoReader() throws IOException {
        WatchPrinter printer = printer(Long.MAX_VALUE, true);

        printer.listed(group(10, Map.of()));
        printer.listed(group(20, Map.of(0, 5L)));

        assertThat(finished).isDone();
    }
}
