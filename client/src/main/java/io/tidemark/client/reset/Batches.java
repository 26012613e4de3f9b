package io.tidemark.client.reset;

import java.time.Duration;
import java.util.List;

/** Splits a plan's moves into the batches that single requests carry. */
public final class Batches {

    /** Positions per read, and per commit of an import at full speed. A node handles so many within milliseconds. */
    public static final int POSITIONS_MAX = 16_000;

    /** Positions per commit at the start of an import. */
    private static final int IMPORT_POSITIONS_MIN = 1_000;

    /** A node's rate limit lets a client send this many seconds of commits at once. */
    private static final int BURST_SECONDS = 10;

    /** Leaves space for the author in a 1 MiB log entry, and keeps a batch below 65,536 positions. */
    private static final int BYTES_MAX = 1_000_000;

    /** The most bytes that a position takes in a request or log entry. */
    private static final int POSITION_BYTES_MAX = 16;

    /** The most bytes that a row takes besides its key and its positions. */
    private static final int ROW_BYTES_MAX = 24;

    private Batches() {}

    /** Returns the batch that starts at {@code from}: as many moves as fit one log entry, up to {@code positionsMax}. */
    public static List<PlannedMove> next(List<PlannedMove> moves, int from, int positionsMax) {
        int end = from + Math.min(moves.size() - from, positionsMax);
        int bytes = 0;
        String previousRow = "";
        for (int i = from; i < end; i++) {
            String row = moves.get(i).key().row();
            bytes += POSITION_BYTES_MAX + (row.equals(previousRow) ? 0 : ROW_BYTES_MAX + row.length());
            if (bytes > BYTES_MAX) {
                return moves.subList(from, i);
            }
            previousRow = row;
        }
        return moves.subList(from, end);
    }

    /**
     * Returns the size of an import's next batch. Large batches save round trips and fsyncs. But under a rate limit, the
     * wait after a batch grows with its size, so a batch is one second's worth of the lowest limit that could have
     * admitted the earlier batches.
     */
    public static int importPositions(int committed, Duration elapsed) {
        long perSecond = committed / (BURST_SECONDS + elapsed.toSeconds() + 1);
        return (int) Math.min(POSITIONS_MAX, Math.max(IMPORT_POSITIONS_MIN, perSecond));
    }
}
