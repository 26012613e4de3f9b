package io.tidemark.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.LogManager.NewLogCallback;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FollowerLogTest {

    private static final long LAST_ON_DISK = 10;
    private static final long LAST = 12;
    private static final long TERM = 3;
    private static final String REPLICATOR = "replicator";

    private final List<Long> diskReads = new ArrayList<>();
    private final List<NewLogCallback> atLogEnd = new ArrayList<>();
    private final Queue<Runnable> reads = new ArrayDeque<>();
    private long firstIndex = 1;

    private final LogManager view =
            FollowerLog.of(new FourEntriesPerBatch(), index -> index <= LAST_ON_DISK ? TERM : 0, reads::add);

    private final class FourEntriesPerBatch extends LogManagerImpl {

        @Override
        public @Nullable LogEntry getEntry(long index) {
            if (index < firstIndex || index > LAST) {
                return null;
            }
            if (index <= LAST_ON_DISK) {
                diskReads.add(index);
            }
            LogEntry entry = new LogEntry();
            entry.setId(new LogId(index, TERM));
            entry.setData(ByteBuffer.allocate(FollowerLog.BATCH_BYTES / 4));
            return entry;
        }

        @Override
        public long getTerm(long index) {
            return getEntry(index) == null ? 0 : TERM;
        }

        @Override
        public long getFirstLogIndex() {
            return firstIndex;
        }

        @Override
        public long wait(long lastIndex, NewLogCallback callback, Object replicator) {
            atLogEnd.add(callback);
            return 1;
        }
    }

    /** Takes entries as JRaft's replicator does, and then waits for the next one. */
    private final class Sender implements NewLogCallback {

        final List<Long> sent = new ArrayList<>();
        long next = 1;

        @Override
        public boolean onNewLog(Object replicator, int error) {
            for (LogEntry entry = view.getEntry(next); entry != null; entry = view.getEntry(++next)) {
                sent.add(entry.getId().getIndex());
            }
            assertThat(view.wait(next - 1, this, replicator))
                    .as("a replicator with an id would not ask again")
                    .isNegative();
            return true;
        }
    }

    @Test
    void noCallOfAReplicatorReadsTheDisk() {
        assertThat(view.getTerm(4)).isEqualTo(TERM);
        assertThat(view.getEntry(LAST)).isNotNull();
        new Sender().onNewLog(REPLICATOR, 0);

        assertThat(diskReads).isEmpty();
        assertThat(reads).hasSize(1);
    }

    @Test
    void followerGetsEachEntryOnceInBatches() {
        Sender sender = new Sender();
        sender.onNewLog(REPLICATOR, 0);
        sender.onNewLog(REPLICATOR, 0); // each response makes it ask again

        reads.remove().run();
        assertThat(sender.sent).containsExactly(1L, 2L, 3L, 4L);
        assertThat(view.getEntry(1)).as("outside the callback").isNull();
        reads.remove().run();
        reads.remove().run();

        assertThat(sender.sent).hasSize((int) LAST).isSorted().doesNotHaveDuplicates();
        assertThat(diskReads).hasSize((int) LAST_ON_DISK);
        assertThat(reads).isEmpty();
        assertThat(atLogEnd).hasSize(1);
    }

    @Test
    void replicatorThatGoesBackFromTheEndOfAnIdleLogIsServed() {
        Sender sender = new Sender();
        sender.next = LAST + 1;
        sender.onNewLog(REPLICATOR, 0);
        sender.next = 7;
        sender.onNewLog(REPLICATOR, 0);

        reads.remove().run();

        assertThat(sender.sent).containsExactly(7L, 8L, 9L, 10L, 11L, 12L);
        assertThat(atLogEnd).hasSize(1);
        atLogEnd.remove(0).onNewLog(REPLICATOR, 0);
        assertThat(atLogEnd).as("it waits again").hasSize(1);
    }

    @Test
    void readingEndsWhenTheRequestsFail() {
        Sender sender = new Sender();
        sender.onNewLog(REPLICATOR, 0);
        reads.remove().run();
        sender.next = 1;

        reads.remove().run();

        assertThat(reads).isEmpty();
        sender.onNewLog(REPLICATOR, 0); // a probe has succeeded
        assertThat(reads).hasSize(1);
    }

    @Test
    void droppedEntryHasNoTermSoThatTheFollowerGetsASnapshot() {
        firstIndex = 5;

        assertThat(view.getTerm(4)).isZero();
        assertThat(view.getFirstLogIndex()).isEqualTo(5);
    }
}
