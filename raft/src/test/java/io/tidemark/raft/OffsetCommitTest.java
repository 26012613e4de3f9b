package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetTable;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class OffsetCommitTest {

    private static OffsetCommit ofQueues(int... queueIds) {
        return new OffsetCommit(Arrays.stream(queueIds)
                .mapToObj(queueId -> new Position(PositionKey.of("", "topic", "group", queueId), 1))
                .toList());
    }

    @Test
    void newPositionsCountOnceAndKnownOnesNever() {
        OffsetTable table = new OffsetTable();
        table.apply(1, 1, 1_000, editor -> {
            for (Position position : ofQueues(0, 1).positions()) {
                editor.put(position.key().row(), position.key().queueId(), position.offset());
            }
        });

        assertThat(ofQueues(0, 1).addsBeyond(table, 1)).isFalse();
        assertThat(ofQueues(2).addsBeyond(table, 2)).isTrue();
        assertThat(ofQueues(2).addsBeyond(table, 3)).isFalse();
        assertThat(ofQueues(0, 2, 3).addsBeyond(table, 3)).isTrue();
        assertThat(ofQueues(0, 2, 3).addsBeyond(table, 4)).isFalse();
        assertThat(ofQueues(2, 2, 2).addsBeyond(table, 3)).isFalse();
    }
}
