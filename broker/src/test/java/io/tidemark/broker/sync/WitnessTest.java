package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Feeds a standby directly. */
class WitnessTest extends RulesFixture {
    private final Standby standby = new Standby(context.store, context.environment, null);
    private final Witness witness = standby.witness;

    private static StoredState state(long token, long branch, long mark, long stamp, long position, Row... rows) {
        MasterClaim claim = claim(
                token,
                mark,
                lineage(branch, mark, stamp, new Checkpoint(position, 1)).format());
        return new StoredState(claim, mark, Stream.of(rows).collect(Collectors.toMap(Row::key, row -> row)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            table | copied | token | branch | mark | stamp | offset | seen     | saw a master
            3:30  | false  | 1     | 2      | 22   | 7     | 200    | PROGRESS | true
            3:30  | false  | 1     | 2      | 20   | 8     | 200    | PROGRESS | false
            3:30  | false  | 1     | 2      | 22   | 7     | 100    | NONE     | true
            3:30  | false  | 1     | 2      | 22   | 7     | 50     | PROGRESS | true
            3:30  | false  | 1     | 2      | 22   | 8     | 50     | RESET    | true
            3:30  | false  | 2     | 2      | 22   | 8     | 50     | NONE     | false
            3:30  | false  | 1     | 4      | 22   | 8     | 50     | NONE     | false
            3:30  | false  | 1     | 2      | 18   | 8     | 50     | NONE     | false
            3:30  | true   | 1     | 2      | 22   | 7     | 200    | NONE     | false
            2:20  | false  | 1     | 2      | 22   | 7     | 200    | NONE     | false
            2:19  | true   | 1     | 2      | 22   | 7     | 200    | PROGRESS | true
            """)
    void seesOnlyWhatOneMasterDoesAfterTheTablesLastChange(
            String table,
            boolean copied,
            long token,
            long branch,
            long mark,
            long stamp,
            long offset,
            Witness.Change seen,
            boolean sawMaster) {
        context.store.mark.replace(context.store.mark.read(), table(table));
        standby.receive(state(1, 2, 20, 7, 900, row(ROW, 100, false)), true);
        if (copied) {
            standby.copied();
        }

        standby.receive(state(token, branch, mark, stamp, 900, row(ROW, offset, false)), false);

        assertThat(witness.of(ROW, 0)).isEqualTo(seen);
        assertThat(witness.sawMaster()).isEqualTo(sawMaster);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void forgetsAllAfterACopyOrAnUnrelatedMaster(boolean copied) {
        broker.commit(OTHER, 0, 1);
        StoredState first = state(1, 2, 20, 7, 900, row(OTHER, 100, false));
        standby.receive(first, true);
        standby.receive(state(1, 2, 22, 7, 900, row(ROW, 100, true)), true);
        witness.servedReset(ROW, 0, first.lineage);
        assertThat(List.of(witness.of(ROW, 0), witness.of(OTHER, 0))).containsOnly(Witness.Change.RESET);

        if (copied) {
            standby.copied();
        } else {
            standby.receive(state(2, 4, 30, 7, 900), false);
        }

        assertThat(List.of(witness.of(ROW, 0), witness.of(OTHER, 0))).containsOnly(Witness.Change.NONE);
        assertThat(witness.hasServedReset(ROW, 0, first.lineage)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 2, 3, Integer.MAX_VALUE})
    void forgetsOnlyThePositionThatAClientHasSet(int committed) {
        witness.changed(null, new Row(ROW, false, new int[] {0, 1, 2, 3}, new long[4]), false);

        witness.forget(ROW, committed);

        for (int queueId = 0; queueId < 4; queueId++) {
            assertThat(witness.of(ROW, queueId))
                    .isEqualTo(queueId == committed ? Witness.Change.NONE : Witness.Change.PROGRESS);
        }
    }

    @Test
    void combinesChangesOnlyWhileManyRowsWait() {
        Row[] many = IntStream.range(0, 16_384)
                .mapToObj(group -> row("t@g" + group, 1, false))
                .toArray(Row[]::new);
        standby.receive(state(1, 2, 21, 7, 1_001, many), true);
        standby.receive(state(1, 2, 22, 7, 1_002, row(OTHER, 5, false)), false);
        receiveUpTo(1_003, 1_004);
        assertThat(offsetAt(1_001)).isNull();
        assertThat(Objects.requireNonNull(standby.state()).rows).hasSize(many.length);
        assertThat(offsetAt(1_003)).isNull();
        assertThat(offsetAt(1_004)).isEqualTo(1_004);
        assertThat(Objects.requireNonNull(standby.state()).rows).containsKey(OTHER);

        receiveUpTo(1_005, 1_007);

        assertThat(offsetAt(1_006)).isEqualTo(1_006);
    }

    private void receiveUpTo(long first, long last) {
        for (long position = first; position <= last; position++) {
            standby.receive(state(1, 2, position, 7, position, row(ROW, position, false)), false);
        }
    }

    private @Nullable Long offsetAt(long logEnd) {
        broker.end = logEnd;
        return Rows.offset(Objects.requireNonNull(standby.state()).rows.get(ROW), 0);
    }
}
