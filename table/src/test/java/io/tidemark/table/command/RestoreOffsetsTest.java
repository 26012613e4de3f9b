package io.tidemark.table.command;

import static io.tidemark.table.command.LevelFourTable.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetView;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestoreOffsetsTest {

    private final LevelFourTable store = new LevelFourTable();

    @Test
    void aClaimedBrokerReceivesAShrunkRowAsAWhole() {
        store.apply(new ClaimBroker(0, "b", 0, new Claimant(0, "host", 1, false)));
        IntStream.range(0, 3).forEach(queueId -> store.apply(commit("t@g@b", queueId, 9)));

        store.apply(RestoreOffsets.of(
                0, Map.of(new PositionKey("t@g@b", 0), 4L, new PositionKey("t@g@b", 1), OffsetView.NONE)));

        BrokerRows rows = store.table.read(view -> view.changes("b", 0).rows());
        assertThat(rows.rows()).isOne();
        assertThat(rows.replaces(0)).isTrue();
        assertThat(IntStream.range(0, rows.positions())
                        .mapToObj(at -> rows.queueId(at) + "=" + rows.offset(at) + (rows.held(at) ? " held" : "")))
                .containsExactly("0=4 held", "2=9");
    }

    @Test
    void removingTheLastPositionRemovesTheRow() {
        store.apply(new ResetOffsets(commit("t@g", 3, 9)));
        RestoreOffsets restore = RestoreOffsets.of(
                0, Map.of(new PositionKey("t@g", 3), OffsetView.NONE, new PositionKey("u@g", 0), OffsetView.NONE));

        assertThat(store.table.<Long>read(restore::newPositions)).isZero();
        assertThat(store.table.apply(2, 1, 0, restore::applyTo)).isOne();
        assertThat(List.of(
                        store.table.heapBytes(),
                        store.table.held(),
                        store.table.summary().hash()))
                .containsOnly(0L);
    }

    @Test
    void invalidOffsetsAreRejected() {
        assertThatThrownBy(() -> RestoreOffsets.of(0, Map.of())).hasMessageContaining("expected at least one");
        assertThatThrownBy(() -> RestoreOffsets.of(0, Map.of(new PositionKey("t@g", 0), -2L)))
                .hasMessage("offset=-2, expected -1 or more");
    }
}
