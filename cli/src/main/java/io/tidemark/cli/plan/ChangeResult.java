package io.tidemark.cli.plan;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.lag.ResetState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a command's change. JSON output adds it to each row of the plan, so that plan is printed only when the command ends.
 * Not thread-safe.
 */
public final class ChangeResult {

    /** The revision of a change that has none, or that was not made. */
    private static final long NO_REVISION = 0;

    private static final String APPLIED = "applied";

    /** A row of the plan, with its position if it has one. */
    record Row(@Nullable PositionKey key, List<@Nullable Object> cells) {}

    private boolean hasPlan;

    private List<String> columns = List.of();
    private Stream<Row> rows = Stream.empty();

    /** The revision of a change that was made as a whole, or null. */
    private @Nullable Long whole;

    private final Map<PositionKey, Long> parts = new HashMap<>();
    private Map<PositionKey, String> resets = Map.of();

    ChangeResult() {}

    /** Keeps the plan until {@link #finish}. */
    void defer(List<String> names, Stream<Row> plan) {
        hasPlan = true;
        columns = names;
        rows = plan;
    }

    /** Returns a printer that keeps the plan until {@link #finish}. */
    RowPrinter deferring(List<String> names) {
        List<Row> plan = new ArrayList<>();
        return new RowPrinter() {
            @Override
            public void row(@Nullable Object... cells) {
                plan.add(new Row(null, Arrays.asList(cells)));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {
                defer(names, plan.stream());
            }
        };
    }

    /** Records that the whole change was made, and that it has no revision. */
    public void applied() {
        applied(NO_REVISION);
    }

    /** Records that the whole change was made. */
    public void applied(long revision) {
        whole = revision;
    }

    /** Records that one batch of the change was made. */
    public void applied(Stream<PositionKey> batch, long revision) {
        Long shared = revision;
        if (hasPlan) {
            batch.forEach(key -> parts.put(key, shared));
        }
    }

    /** Records the result of {@link ResetPickup#await}. */
    public void awaited(Map<PositionKey, String> states) {
        resets = states;
    }

    /** Prints the deferred plan, and returns the exit code, which is a failure if a reset was lost. */
    int finish(Terminal terminal, boolean isJson, int exitCode) throws IOException {
        if (hasPlan || (isJson && whole != null)) {
            print(terminal, exitCode);
        }
        return exitCode == ExitCode.DONE && resets.containsValue(ResetState.LOST.token()) ? ExitCode.FAILED : exitCode;
    }

    private void print(Terminal terminal, int exitCode) throws IOException {
        List<String> all = new ArrayList<>(columns);
        all.add(columns.contains("revision") ? "changeRevision" : "revision");
        all.add("outcome");
        try (RowPrinter printer = OutputFormat.json.rows(terminal, all)) {
            boolean isEmpty = true;
            for (Row row : (Iterable<Row>) rows::iterator) {
                printer.row(withResult(row, exitCode));
                isEmpty = false;
            }
            if (isEmpty && whole != null) {
                printer.row(withResult(new Row(null, Collections.nCopies(columns.size(), null)), exitCode));
            }
        }
    }

    private @Nullable Object[] withResult(Row row, int exitCode) {
        Long revision = parts.getOrDefault(row.key(), whole);
        String applied = row.key() == null ? APPLIED : resets.getOrDefault(row.key(), APPLIED);
        List<@Nullable Object> cells = new ArrayList<>(row.cells());
        cells.add(revision == null || revision == NO_REVISION ? null : revision);
        cells.add(revision == null ? notApplied(exitCode) : applied);
        return cells.toArray();
    }

    private static String notApplied(int exitCode) {
        return switch (exitCode) {
            case ExitCode.DONE -> "unchanged";
            case ExitCode.OUTCOME_UNKNOWN -> "unknown";
            default -> "failed";
        };
    }
}
