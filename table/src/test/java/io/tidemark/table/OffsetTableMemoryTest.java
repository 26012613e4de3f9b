package io.tidemark.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** What a table costs, by the virtual machine's own count. */
class OffsetTableMemoryTest {

    private static final int ROWS = 100_000;
    private static final int QUEUES = 8;

    /** A time other than 0, because a row stores no moved times while all are unknown. */
    private static final long TIME = 1_795_348_409_833L;

    private final OffsetTable table = new OffsetTable();

    @Test
    void sparseRowAllocatesOnlyForItsPositions() {
        long index = 0;
        apply(++index, 0, 1);
        for (int queueId : new int[] {PositionKey.QUEUE_ID_MAX, 40_000, 1}) {
            long next = ++index;
            long bytes = allocatedBy(() -> apply(next, queueId, 1));
            assertThat(bytes).as("bytes to put queueId=%d", queueId).isLessThan(1_000);
        }
    }

    @Test
    void commitToAKnownPositionOfAnUnfrozenTableAllocatesAlmostNothing() {
        apply(1, 0, 1);

        assertThat(allocatedBy(() -> apply(2, 0, 2))).isLessThan(300);
    }

    @Test
    void observedCommitsAllocateNothingPerPosition() {
        long[] reported = {0};
        ChangeObserver observer = new ChangeObserver() {
            @Override
            public boolean wantsAll() {
                return true;
            }

            @Override
            public void changed(String row, int queueId, long before, long after) {
                reported[0]++;
            }
        };
        Consumer<OffsetEditor> commits = editor -> {
            for (int queueId = 0; queueId < 1_000; queueId++) {
                editor.put("TopicA@GroupA", queueId, reported[0]);
            }
        };
        table.apply(1, 1, TIME, commits, observer);

        assertThat(allocatedBy(() -> table.apply(2, 1, TIME, commits, observer)))
                .isLessThan(1_000);
        assertThat(reported[0]).isEqualTo(2_000);
    }

    /** The bound is the design's: 36 bytes per position with 8 queues per row, including moved times and keys of 57 characters. */
    @Test
    void positionCostsAtMostThirtySixBytes() throws JMException {
        // The first use loads classes and locale data, which are no cost of the table.
        fill(new OffsetTable(), 1);
        long before = liveBytes();
        fill(table, ROWS);
        long bytes = liveBytes() - before;

        assertThat(table.positions()).isEqualTo((long) ROWS * QUEUES);
        assertThat((double) bytes / table.positions()).as("bytes a position").isBetween(8.0, 36.0);
        assertThat((double) table.heapBytes() / bytes)
                .as("what the table says of it")
                .isBetween(0.8, 1.3);
    }

    @Test
    void emptiedTableReportsZeroHeapBytes() {
        apply(1, 0, 1);
        apply(2, 1, 1);
        long two = table.heapBytes();
        apply(3, 1, 2);
        assertThat(table.heapBytes()).isEqualTo(two).isPositive();
        table.apply(4, 1, 0, editor -> editor.remove(new RowSelection("", "GroupA", "")));
        assertThat(table.heapBytes()).isZero();
    }

    private static void fill(OffsetTable table, int rows) {
        for (int r = 0; r < rows; r++) {
            String row = RowKey.of("", "a-topic-of-26-chars-%06d".formatted(r), "a-consumer-group-of-30-chars-x");
            table.apply(r + 1, 1, TIME, editor -> {
                for (int queueId = 0; queueId < QUEUES; queueId++) {
                    editor.put(row, queueId, queueId);
                }
            });
        }
    }

    private void apply(long index, int queueId, long offset) {
        table.apply(index, 1, TIME, editor -> editor.put("TopicA@GroupA", queueId, offset));
    }

    private static long allocatedBy(Runnable action) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        action.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** The heap's usage includes gaps that G1 does not compact. The serial collector closes them in every fourth collection. */
    private static long liveBytes() throws JMException {
        long least = Long.MAX_VALUE;
        for (int collection = 0; collection < 4; collection++) {
            String histogram = ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()})
                    .toString()
                    .strip();
            least = Math.min(least, Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)));
        }
        return least;
    }
}
