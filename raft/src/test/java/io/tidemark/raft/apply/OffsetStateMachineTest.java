package io.tidemark.raft.apply;

import static io.tidemark.raft.write.RecordingCommit.position;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.StoreFault;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.write.ProposalClosure;
import io.tidemark.raft.write.ProposedBatch;
import io.tidemark.raft.write.RecordingCommit;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommitOffsets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OffsetStateMachineTest {

    private final OffsetTable table = new OffsetTable();
    private final List<StoreFault> faults = new ArrayList<>();
    private final ExecutorService failures = Executors.newSingleThreadExecutor();
    private final OffsetStateMachine machine =
            new OffsetStateMachine(table, new Leadership(), new NoSnapshots(), EntryEffects.none(table), faults::add);

    @AfterEach
    void stop() {
        failures.shutdownNow();
    }

    /** Committed entries as JRaft hands them to a state machine. */
    private static final class Entries implements Iterator {

        private final List<ByteBuffer> data = new ArrayList<>();
        private final List<@Nullable Closure> closures = new ArrayList<>();
        private int at;
        private @Nullable Status error;

        Entries add(ByteBuffer entry, @Nullable Closure done) {
            data.add(entry);
            closures.add(done);
            return this;
        }

        @Override
        public boolean hasNext() {
            return error == null && at < data.size();
        }

        @Override
        public ByteBuffer next() {
            return data.get(Math.min(at++, data.size() - 1));
        }

        @Override
        public ByteBuffer getData() {
            return data.get(at);
        }

        @Override
        public long getIndex() {
            return at + 1L;
        }

        @Override
        public long getTerm() {
            return 1;
        }

        @Override
        public @Nullable Closure done() {
            return closures.get(at);
        }

        @Override
        public void setErrorAndRollback(long entries, Status status) {
            error = status;
        }

        @Override
        public void setAutoCommitPerLog(boolean status) {
            throw new UnsupportedOperationException("setAutoCommitPerLog");
        }

        @Override
        public boolean commit() {
            throw new UnsupportedOperationException("commit");
        }

        @Override
        public void commitAndSnapshotSync(Closure done) {
            throw new UnsupportedOperationException("commitAndSnapshotSync");
        }
    }

    private static CommitOffsets command(String topic, long offset) {
        CommitOffsets.Builder builder = new CommitOffsets.Builder();
        builder.put(PositionKey.of("", topic, "group", 0).row(), 0, offset);
        return builder.build(1234);
    }

    /** The leader's own closure of an entry with one commit. */
    private ProposalClosure proposed(CommitOffsets held, RecordingCommit commit) {
        ProposedBatch batch = new ProposedBatch(
                0,
                1,
                held,
                CommandCodec.encode(held),
                List.of(commit.pending(0)),
                0,
                0,
                false,
                (settled, outcome) -> {});
        return new ProposalClosure(batch, failures);
    }

    private long offset(String topic) {
        return table.read(view -> view.offset(PositionKey.of("", topic, "group", 0)));
    }

    @Test
    void followerAppliesDecodedEntriesAndLeavesTheLiveBufferAsItWas() {
        ByteBuffer entry = ByteBuffer.wrap(CommandCodec.encode(command("a", 7)));
        machine.onApply(new Entries().add(entry, null));

        assertThat(offset("a")).isEqualTo(7);
        assertThat(entry.position()).isZero();
        assertThat(table.summary().index()).isEqualTo(1);
        assertThat(table.summary().timeMillis()).isEqualTo(1234);
    }

    @Test
    void leaderAppliesItsOwnCommandAndReturnsTheIndex() {
        RecordingCommit commit = new RecordingCommit("commit", position("a", 0, 9));
        CommitOffsets held = command("a", 9);
        machine.onApply(new Entries().add(ByteBuffer.wrap(new byte[] {1}), proposed(held, commit)));

        assertThat(offset("a")).isEqualTo(9);
        assertThat(commit.result()).isEqualTo("committed@1");
    }

    @Test
    void inapplicableEntryIsSkippedAndItsClientNotified() {
        table.apply(1, 1, 0, editor -> {}); // so that the first entry does not follow
        RecordingCommit commit = new RecordingCommit("commit", position("a", 0, 9));
        CommitOffsets held = command("a", 9);
        Entries entries = new Entries()
                .add(ByteBuffer.wrap(new byte[] {1}), proposed(held, commit))
                .add(ByteBuffer.wrap(CommandCodec.encode(command("b", 8))), null);
        machine.onApply(entries);

        assertThat(entries.error).isNull();
        await().until(() -> commit.result().equals("REFUSED"));
        assertThat(offset("a")).isEqualTo(-1);
        assertThat(offset("b")).isEqualTo(8);
    }

    @Test
    void corruptEntryStopsTheNodeBeforeLaterEntriesApply() {
        byte[] corrupt = CommandCodec.encode(command("a", 7));
        corrupt[corrupt.length / 2] ^= 1;
        Entries entries = new Entries()
                .add(ByteBuffer.wrap(corrupt), null)
                .add(ByteBuffer.wrap(CommandCodec.encode(command("b", 8))), null);
        machine.onApply(entries);
        machine.onError(new RaftException(ErrorType.ERROR_TYPE_STATE_MACHINE, requireNonNull(entries.error)));

        assertThat(entries.error).isNotNull();
        assertThat(table.summary().index()).isZero();
        assertThat(faults).singleElement().satisfies(fault -> {
            assertThat(fault.healedByRestart()).isFalse();
            assertThat(fault.remark()).contains("copy of the log is corrupt");
        });
        assertThat(offset("b")).isEqualTo(-1);
    }

    @Test
    void faultNamesADiskTooFullForTheLeadersSnapshot() {
        machine.onError(new RaftException(ErrorType.ERROR_TYPE_SNAPSHOT, RaftError.EIO, "EIO"));

        assertThat(faults)
                .singleElement()
                .extracting(StoreFault::remark)
                .asString()
                .contains("EIO", "storePathRootDir");
    }
}
