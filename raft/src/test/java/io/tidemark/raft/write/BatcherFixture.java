package io.tidemark.raft.write;

import static io.tidemark.raft.write.RecordingCommit.position;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.write.OffsetCommitBatcher.BatchLimits;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommitOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;

/** A batcher against routes that a test settles by hand, with a clock that the test moves. */
abstract class BatcherFixture {

    private static final StoreFailure NO_SPACE = new StoreFailure(FailureKind.NO_SPACE, "full");
    static final long TIME_MILLIS = 77;
    static final PeerId OTHER = new PeerId("127.0.0.1", 2);

    final AtomicLong nanos = new AtomicLong();
    final Leadership leadership = new Leadership();
    final OffsetTable table = new OffsetTable();
    final LinkedBlockingQueue<ProposedBatch> ownLog = new LinkedBlockingQueue<>();
    final LinkedBlockingQueue<ProposedBatch> forwarded = new LinkedBlockingQueue<>();
    private final List<Throwable> faults = new ArrayList<>();
    final List<String> observed = new CopyOnWriteArrayList<>();
    long heapBytesMax = Long.MAX_VALUE;
    Executor afterBurst = Runnable::run;
    OffsetCommitBatcher batcher = start(1, 1000, 1000);

    private OffsetCommitBatcher start(int windowEntries, int queuedPositionsMax, long positionsMax) {
        OffsetCommitBatcher started = new OffsetCommitBatcher(
                new BatchLimits(
                        windowEntries, queuedPositionsMax, 1 << 26, Duration.ofMillis(2500), Duration.ofMillis(300)),
                new CommitBatchBuilder(
                        100,
                        new TableCapacity(table, positionsMax, heapBytesMax),
                        table,
                        () -> TIME_MILLIS,
                        () -> false,
                        NO_SPACE),
                ownLog::add,
                forwarded::add,
                leadership,
                nanos::get,
                new StoreObserver() {
                    @Override
                    public void completed(
                            boolean applied, int requests, int positions, long queuedNanos, long loggedNanos) {
                        observed.add("applied=%s requests=%d positions=%d queue=%s log=%s"
                                .formatted(
                                        applied,
                                        requests,
                                        positions,
                                        Duration.ofNanos(queuedNanos),
                                        Duration.ofNanos(loggedNanos)));
                    }
                },
                task -> afterBurst.execute(task),
                faults::add);
        started.start();
        return started;
    }

    void restart(int windowEntries, int queuedPositionsMax, long positionsMax) {
        batcher.close();
        batcher = start(windowEntries, queuedPositionsMax, positionsMax);
    }

    @AfterEach
    void stop() {
        batcher.close();
        assertThat(faults).isEmpty();
    }

    RecordingCommit commit(String name, String topic, long offset) {
        RecordingCommit commit = new RecordingCommit(name, position(topic, 0, offset));
        batcher.submit(commit.pending(batcher.deadlineFromNow()));
        return commit;
    }

    static ProposedBatch next(LinkedBlockingQueue<ProposedBatch> route) throws InterruptedException {
        ProposedBatch batch = route.poll(10, TimeUnit.SECONDS);
        assertThat(batch).as("a batch is proposed").isNotNull();
        return batch;
    }

    static List<Long> offsets(Command command) {
        List<Long> offsets = new ArrayList<>();
        ((CommitOffsets) command).forEach((row, queueId, offset) -> offsets.add(offset));
        return offsets;
    }

    void passTime(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
        batcher.resume(); // wakes it, so that it looks at the clock
    }
}
