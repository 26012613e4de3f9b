package io.tidemark.bench.scale;

import io.tidemark.broker.wire.QueueReport;
import io.tidemark.broker.wire.Row;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The offsets of one simulated broker, in rows of 16 queues. Not thread-safe.
 *
 * <p>Moves visit every position in turn, in a scattered order. That is the expensive case for Tidemark: no position
 * moves twice within a write, and most rows of a write carry a single position.
 */
final class BrokerTable {

    static final int QUEUES = 16;

    private static final int GROUPS_PER_TOPIC = 4;

    /** The groups of one in this many topics have lag. */
    private static final int TOPICS_PER_LAGGING = 20;

    private static final int LAG = 100;
    private static final long FIRST_OFFSET = 1_000_000_000L;
    private static final double GOLDEN_RATIO = 0.618;

    private final String[] keys;

    /** How often each position has moved. */
    private final int[] moves;

    /** Distance between consecutive moves. Coprime to the size, so that each cycle visits every position. */
    private final int stride;

    private int next;

    BrokerTable(int size) {
        moves = new int[size];
        keys = new String[(size + QUEUES - 1) / QUEUES];
        // Interned, because all brokers have the same names.
        Arrays.setAll(keys, row -> (topic(row) + "@billing-consumer-" + (100_000 + row)).intern());
        int candidate = (int) (size * GOLDEN_RATIO) + 1;
        while (BigInteger.valueOf(candidate).gcd(BigInteger.valueOf(size)).intValue() != 1) {
            candidate++;
        }
        stride = candidate;
    }

    private static String topic(int row) {
        return "order-events-" + (100_000 + row / GROUPS_PER_TOPIC);
    }

    int size() {
        return moves.length;
    }

    /** Moves the next {@code count} positions, at most {@link #size}, and returns them. */
    List<Row> move(int count) {
        int[] moved = new int[count];
        for (int i = 0; i < count; i++) {
            moved[i] = next;
            moves[next]++;
            next = (next + stride) % moves.length;
        }
        Arrays.sort(moved);
        return rowsOf(moved);
    }

    /** Returns up to {@code count} consecutive positions. */
    List<Row> range(int from, int count) {
        return rowsOf(IntStream.range(from, Math.min(size(), from + count)).toArray());
    }

    /** Returns how many rows are missing from a listing, differ in it, or should not be in it. */
    int wrongRows(List<Row> listed) {
        Map<String, Row> expected = new HashMap<>();
        range(0, size()).forEach(row -> expected.put(row.key(), row));
        int wrong = 0;
        for (Row row : listed) {
            if (!row.equals(expected.remove(row.key()))) {
                wrong++;
            }
        }
        return wrong + expected.size();
    }

    /** Returns a report of all queues and of the rows with lag. May run beside a move, whose offsets it may then miss. */
    QueueReport report() {
        QueueReport report = new QueueReport();
        int wholeRows = size() / QUEUES;
        for (int row = 0; row < wholeRows && report.topic(topic(row), QUEUES, QUEUES); row += GROUPS_PER_TOPIC) {
            for (int queueId = 0; queueId < QUEUES; queueId++) {
                // The groups of a topic are within one message of each other.
                report.queue(queueId, 0, offset(row * QUEUES + queueId) + (hasLag(row) ? LAG : -1));
            }
        }
        for (int row = 0; row < wholeRows; row++) {
            if (hasLag(row) && report.row(keys[row], 60_000, QUEUES)) {
                for (int queueId = 0; queueId < QUEUES; queueId++) {
                    report.backlog(queueId, offset(row * QUEUES + queueId), false, false);
                    report.progress(1_000, 0, LAG, LAG);
                }
            }
        }
        return report;
    }

    private static boolean hasLag(int row) {
        return row / GROUPS_PER_TOPIC % TOPICS_PER_LAGGING == 0;
    }

    private long offset(int position) {
        int queue = position / (QUEUES * GROUPS_PER_TOPIC) * QUEUES + position % QUEUES;
        return FIRST_OFFSET + queue + moves[position];
    }

    private List<Row> rowsOf(int[] ascending) {
        List<Row> rows = new ArrayList<>();
        int start = 0;
        while (start < ascending.length) {
            int row = ascending[start] / QUEUES;
            int end = start;
            while (end < ascending.length && ascending[end] / QUEUES == row) {
                end++;
            }
            int[] queueIds = new int[end - start];
            long[] offsets = new long[end - start];
            for (int i = start; i < end; i++) {
                queueIds[i - start] = ascending[i] % QUEUES;
                offsets[i - start] = offset(ascending[i]);
            }
            rows.add(new Row(keys[row], false, queueIds, offsets));
            start = end;
        }
        return rows;
    }
}
