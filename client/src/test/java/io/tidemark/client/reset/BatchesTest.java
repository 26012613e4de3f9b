package io.tidemark.client.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchesTest {

    @Test
    void aBatchOfTheLongestNamesFitsOneRequest() {
        List<PlannedMove> moves = IntStream.range(10_000, 15_000)
                .mapToObj(i -> PositionKey.of("b".repeat(122) + i, "t".repeat(122) + i, "g".repeat(250) + i, 65_535))
                .map(key -> new PlannedMove(key, null, Long.MAX_VALUE))
                .toList();

        List<PlannedMove> batch = Batches.next(moves, 7, Batches.POSITIONS_MAX);

        CommitOffsetsBody.Builder body = CommitOffsetsBody.builder();
        batch.stream()
                .map(move -> move.key().row())
                .forEach(row ->
                        body.add(RowKey.broker(row), RowKey.topic(row), RowKey.group(row), 65_535, Long.MAX_VALUE));
        assertThat(body.build().encode().length).isBetween(900_000, 1 << 20);
        assertThat(batch).startsWith(moves.get(7));
    }

    @Test
    void anImportsBatchesGrowWhileTheClusterKeepsUp() {
        assertThat(Batches.importPositions(0, Duration.ZERO)).isEqualTo(1_000);
        assertThat(Batches.importPositions(200_000, Duration.ofSeconds(1))).isEqualTo(16_000);
    }

    /** A limited client may send 10 s of commits at once, and must then wait until it has earned what it sent. */
    @ParameterizedTest
    @ValueSource(ints = {500, 1_000, 2_000, 3_000, 10_000})
    void rateLimitSizesBatchesToAboutOneSecondOrTheMinimum(int perSecond) {
        double smallestBatchSeconds = 1_000.0 / perSecond;
        double seconds = 0;
        int committed = 0;
        while (committed < 1_000_000) {
            committed += Batches.importPositions(committed, Duration.ofSeconds((long) seconds));
            double wait = Math.max(0, (double) committed / perSecond - 10 - seconds);
            assertThat(wait).isLessThan(1.2 * Math.max(1, smallestBatchSeconds));
            seconds += wait;
        }
    }
}
