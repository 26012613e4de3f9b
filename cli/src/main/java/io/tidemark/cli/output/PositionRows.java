package io.tidemark.cli.output;

import io.tidemark.client.GroupPosition;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prints positions read at one revision. A missing position has no offset. */
public final class PositionRows implements Closeable {

    private static final List<String> COLUMNS =
            List.of("broker", "topic", "group", "queueId", "offset", "held", "moved", "committed", "revision");

    private final RowPrinter rows;
    private final long revision;

    public PositionRows(OutputOption output, Terminal terminal, long revision) throws IOException {
        this.rows = output.rows(terminal, COLUMNS);
        this.revision = revision;
    }

    /** Prints a position. */
    public void found(GroupPosition position) throws IOException {
        print(position.key(), position.offset(), position.held(), position.lastMove(), position.lastCommit());
    }

    /** Prints a position that does not exist. */
    public void missing(PositionKey key) throws IOException {
        print(key, null, null, Optional.empty(), Optional.empty());
    }

    private void print(
            PositionKey key,
            @Nullable Long offset,
            @Nullable Boolean held,
            Optional<Instant> lastMove,
            Optional<Instant> lastCommit)
            throws IOException {
        String row = key.row();
        rows.row(
                RowKey.broker(row),
                RowKey.topic(row),
                RowKey.group(row),
                key.queueId(),
                offset,
                held,
                lastMove.map(Instant::toString).orElse(null),
                lastCommit.map(Instant::toString).orElse(null),
                revision);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
