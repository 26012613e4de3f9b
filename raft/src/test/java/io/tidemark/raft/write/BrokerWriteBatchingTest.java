package io.tidemark.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.command.Command;
import io.tidemark.core.offset.BrokerRows;
import io.tidemark.core.offset.BrokerWrite;
import io.tidemark.core.offset.Claimant;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Brokers' writes in a batcher whose entries the test applies by hand. */
class BrokerWriteBatchingTest extends BatcherFixture {

    @BeforeEach
    void claimAndLead() {
        table.apply(1, 1, 0, editor -> editor.putClaim("b", new Claimant(0, "host", 1, false), 0));
        restart(8, 10_000, 1_000);
        leadership.lead(1);
    }

    private RecordingChange write(long sequence, String row, int queues) {
        BrokerRows.Builder rows = new BrokerRows.Builder("b").row(row, false);
        IntStream.range(0, queues).forEach(queueId -> rows.put(queueId, sequence));
        TableChange write = TableChange.write(
                new BrokerWrite(1, sequence, table.summary().index(), 0, BrokerWrite.NO_MARK, 0, rows.build()));
        RecordingChange listener = new RecordingChange();
        batcher.submit(PendingChange.of(write, listener, batcher.deadlineFromNow()));
        return listener;
    }

    private void apply(ProposedBatch batch) {
        long index = table.summary().index() + 1;
        batch.applied(index, table.apply(index, 1, 0, batch.command()::applyTo));
    }

    @Test
    void writesAndCommitsAreInFlightTogether() throws InterruptedException {
        write(1, "t@g", 1);
        commit("commit", "topic", 1);
        write(2, "t@g", 1);

        assertThat(List.of(next(ownLog), next(ownLog), next(ownLog)))
                .extracting(batch -> batch.command().getClass().getSimpleName())
                .containsExactly("WriteBrokerOffsets", "CommitOffsets", "WriteBrokerOffsets");
    }

    @Test
    void fourWritesShareOneSlotOfTheWindow() throws InterruptedException {
        IntStream.rangeClosed(1, 40).forEach(sequence -> write(sequence, "t@g", 1));

        ProposedBatch first = next(ownLog);
        for (int i = 1; i < 4 * 8; i++) {
            next(ownLog);
        }
        assertThat(batcher.entriesUnderWay()).isEqualTo(4 * 8);

        apply(first);
        next(ownLog);
        assertThat(batcher.entriesUnderWay()).isEqualTo(4 * 8);
    }

    @Test
    void aWriteInFlightCountsAgainstTheCapacity() throws InterruptedException {
        write(1, "t@g", 600);
        ProposedBatch first = next(ownLog);
        RecordingChange tooMany = write(2, "u@g", 600);
        RecordingChange known = write(3, "t@g", 600);
        apply(first);
        apply(next(ownLog));

        assertThat(List.of(tooMany.answer(), known.answer())).containsExactly("NO_SPACE", "changed@3:600");
        assertThat(new TableCapacity(table, 1_000, Long.MAX_VALUE).free().positions())
                .isEqualTo(400);
    }

    @Test
    void aWriteToAHeldPositionIsProposedAndReleasesIt() throws InterruptedException {
        table.apply(2, 1, 0, editor -> editor.putHeld("t@g@b", 0, 0));
        write(1, "t@g", 1);
        apply(next(ownLog));

        assertThat(table.held()).isZero();
    }

    @Test
    void brokerCommandsNeedFormatLevel3() {
        Command forget = TableChange.forget("b").command();

        assertThat(new FormatGate(table).rejection(forget)).isNull();
        assertThat(new FormatGate(OffsetTable.empty(2)).rejection(forget))
                .isEqualTo(new StoreFailure(
                        FailureKind.REFUSED,
                        "the broker plug-in needs format level 3, but the cluster is at level 2; upgrade every node,"
                                + " then run: tidemark cluster upgrade --execute"));
    }
}
