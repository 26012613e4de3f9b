package io.tidemark.cli.output;

import io.tidemark.client.GroupPosition;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints positions read at one revision. A missing position has no offset. */
public final class PositionRows implements Closeable {

    private static final List<String> COLUMNS =
            List.of("broker", "topic", "group", "queueId", "offset", "held", "moved", "committed", "revision");

    private final RowPrinter rows;
    private final long revision;

    public PositionRows(OutputOption output, Terminal terminal, long revision) throws IOException {
        this(output, terminal, revision, List.of());
    }

    /** Creates a printer with additional columns. */
    public PositionRows(OutputOption output, Terminal terminal, long revision, List<String> more) throws IOException {
        this.rows = output.rows(
                terminal, Stream.concat(COLUMNS.stream(), more.stream()).toList());
        this.revision = revision;
    }

    /** Prints a position. */
    public void found(GroupPosition position) throws IOException {
        found(position, List.of());
    }

    /** Prints a position with the cells of the additional columns. */
    public void found(GroupPosition position, List<@Nullable Object> more) throws IOException {
        print(position.key(), position.offset(), position.held(), position.lastMove(), position.lastCommit(), more);
    }

    /** Prints a position that does not exist. */
    public void missing(PositionKey key) throws IOException {
        missing(key, List.of());
    }

    /** Prints a position that does not exist, with the cells of the additional columns. */
    public void missing(PositionKey key, List<@Nullable Object> more) throws IOException {
        print(key, null, null, Optional.empty(), Optional.empty(), more);
    }

    private void print(
            PositionKey key,
            @Nullable Long offset,
            @Nullable Boolean held,
            Optional<Instant> lastMove,
            Optional<Instant> lastCommit,
            List<@Nullable Object> more)
            throws IOException {
        String row = key.row();
        List<@Nullable Object> cells = new ArrayList<>(Arrays.<@Nullable Object>asList(
                RowKey.broker(row),
                RowKey.topic(row),
                RowKey.group(row),
                key.queueId(),
                offset,
                held,
                lastMove.map(Instant::toString).orElse(null),
                lastCommit.map(Instant::toString).orElse(null),
                revision));
        cells.addAll(more);
        rows.row(cells.toArray());
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
