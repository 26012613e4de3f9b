package io.tidemark.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.table.OffsetTable;
import org.junit.jupiter.api.Test;

class TableCapacityTest {

    private final OffsetTable table = new OffsetTable();

    @Test
    void fillRatioFollowsTheNearerLimit() {
        table.apply(1, 1, 0, editor -> {
            for (int queueId = 0; queueId < 5; queueId++) {
                editor.put("orders@billing", queueId, 1);
            }
        });
        long bytes = table.heapBytes();

        assertThat(new TableCapacity(table, 10, Long.MAX_VALUE).filled()).isEqualTo(0.5);
        assertThat(new TableCapacity(table, 5, Long.MAX_VALUE).filled()).isEqualTo(1);
        TableCapacity little = new TableCapacity(table, 10, 8 * bytes / 7);
        assertThat(little.filled()).isGreaterThanOrEqualTo(1);
        assertThat(little.forCommits()).isZero();
        assertThat(new TableCapacity(table, 10, 2 * bytes).filled()).isBetween(0.5, 0.6);
    }

    @Test
    void isNearlyFullWhileCommitsCouldExhaustTheHeap() {
        assertThat(new TableCapacity(table, 100, 1 << 20).isNearlyFull(50)).isFalse();
        assertThat(new TableCapacity(table, 100, 1 << 10).isNearlyFull(50)).isTrue();
        assertThat(new TableCapacity(table, 100, 0).isNearlyFull(50))
                .as("when they create none, nothing has to be counted")
                .isFalse();
    }
}
