package io.tidemark.raft.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.ReadConsistency;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the read gate against a ReadIndex that the test completes. */
class ReadIndexGateTest {

    private static final PositionKey KEY = PositionKey.of("", "topic", "group", 0);

    private final AtomicLong skippedNanos = new AtomicLong();
    private final Leadership leadership = new Leadership();
    private final OffsetTable table = new OffsetTable();
    private final LinkedBlockingQueue<ReadIndexListener> asked = new LinkedBlockingQueue<>();
    private final List<Throwable> faults = new ArrayList<>();
    private final ReadIndexGate gate = new ReadIndexGate(
            asked::add,
            table,
            leadership,
            Duration.ofMillis(2500),
            3,
            () -> System.nanoTime() + skippedNanos.get(),
            new StoreObserver() {},
            faults::add);

    /** A query that records its result. */
    private final class Read implements QueryListener {

        private volatile @Nullable String result;

        /** Why it was rejected, or "". */
        private volatile String remark = "";

        Read() {
            this(1);
        }

        Read(int positions) {
            gate.submit(new PendingRead.OfPositions(
                    new OffsetQuery(Collections.nCopies(positions, KEY), ReadConsistency.LINEARIZABLE),
                    this,
                    gate.deadlineFromNow()));
        }

        String result() {
            String now = result;
            return now == null ? "" : now;
        }

        @Override
        public void completed(long revision, long[] offsets) {
            completeOnce((offsets[0] == OffsetView.NONE ? "none" : offsets[0]) + "@" + revision);
        }

        @Override
        public void failed(StoreFailure failure) {
            remark = failure.remark();
            completeOnce(failure.kind().name());
        }

        private synchronized void completeOnce(String next) {
            assertThat(result).isNull();
            result = next;
        }
    }

    private ReadIndexListener nextAsked() throws InterruptedException {
        ReadIndexListener closure = asked.poll(10, TimeUnit.SECONDS);
        assertThat(closure).as("a ReadIndex is asked for").isNotNull();
        return closure;
    }

    @BeforeEach
    void start() {
        gate.start();
    }

    @AfterEach
    void stop() {
        gate.close();
        assertThat(faults).isEmpty();
    }

    @Test
    void oneReadIndexReleasesAllWaitingReads() throws InterruptedException {
        Read first = new Read();
        Read second = new Read();
        leadership.lead(1);
        ReadIndexListener closure = nextAsked();
        table.apply(5, 1, 0, editor -> editor.put(KEY.row(), KEY.queueId(), 42));
        closure.run(Status.OK(), 5, new byte[0]);

        await().until(() -> first.result().equals("42@5") && second.result().equals("42@5"));
        assertThat(asked).isEmpty();
    }

    /** It would wake a thread every millisecond for as long as the node runs. */
    @Test
    void noTimerOfJRaftIsStartedForAReadIndex() throws InterruptedException {
        Read read = new Read();
        leadership.lead(1);
        nextAsked().run(Status.OK(), 0, new byte[0]);

        await().until(() -> !read.result().isEmpty());
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("read-index.timeout"));
    }

    @Test
    void throwingListenerDoesNotBlockOtherReads() throws InterruptedException {
        gate.submit(new PendingRead.OfPositions(
                new OffsetQuery(List.of(KEY), ReadConsistency.LINEARIZABLE),
                new QueryListener() {
                    @Override
                    public void completed(long revision, long[] offsets) {
                        throw new IllegalStateException("its connection is gone");
                    }

                    @Override
                    public void failed(StoreFailure failure) {
                        throw new IllegalStateException("its connection is gone");
                    }
                },
                gate.deadlineFromNow()));
        Read read = new Read();
        skippedNanos.addAndGet(Duration.ofSeconds(3).toNanos());
        leadership.lose();
        await().until(() -> read.result().equals("UNAVAILABLE"));

        Read next = new Read();
        leadership.lead(1);
        nextAsked().run(Status.OK(), 0, new byte[0]);
        await().until(() -> next.result().startsWith("none"));
    }

    @Test
    void readArrivingAfterAReadIndexRequestWaitsForTheNext() throws InterruptedException {
        leadership.lead(1);
        Read first = new Read();
        ReadIndexListener one = nextAsked();
        Read second = new Read();
        one.run(Status.OK(), 1, new byte[0]);
        ReadIndexListener two = nextAsked();

        await().until(() -> first.result().equals("none@0"));
        assertThat(second.result()).isEmpty();
        two.run(Status.OK(), 1, new byte[0]);
        await().until(() -> second.result().equals("none@0"));
    }

    @Test
    void readWithoutALeaderIsRejectedAtItsDeadlineNotReportedMissing() {
        Read read = new Read();
        skippedNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(2600));
        leadership.lose(); // wakes the gate, which looks at the clock
        await().until(() -> read.result().equals("UNAVAILABLE"));
        assertThat(asked).isEmpty();
    }

    @Test
    void failedReadIndexIsRetried() throws InterruptedException {
        leadership.follow(new PeerId("127.0.0.1", 1), 1);
        Read read = new Read();
        nextAsked().run(new Status(RaftError.EAGAIN, "not yet"), -1, new byte[0]);
        nextAsked().run(Status.OK(), 1, new byte[0]);
        await().until(() -> read.result().equals("none@0"));
    }

    @Test
    void rejectedReadReportsWhyTheReadIndexFailed() throws InterruptedException {
        leadership.follow(new PeerId("127.0.0.1", 1), 1);
        Read read = new Read();
        // In the words of JRaft's ReadOnlyServiceImpl.
        Status lag = new Status(
                -1,
                "Fail to run ReadIndex task, the gap of current node's apply index between leader's commit index over"
                        + " maxReadIndexLag");
        nextAsked().run(lag, -1, new byte[0]);
        skippedNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(2600));
        await().until(() -> read.result().equals("UNAVAILABLE"));
        assertThat(read.remark).contains("too far behind its leader").doesNotContain("quorum");
    }

    /** A node with a slow disk completes each ReadIndex only after its timeout. */
    @Test
    void lateReadIndexReleasesOnlyEarlierReads() throws InterruptedException {
        leadership.lead(1);
        Read first = new Read();
        ReadIndexListener one = nextAsked();
        Read second = new Read();
        ReadIndexListener two = nextAsked();
        one.run(Status.OK(), 1, new byte[0]);
        await().until(() -> first.result().equals("none@0"));

        asked.clear(); // what is asked from now on is for the second
        ReadIndexListener three = nextAsked();
        one.run(Status.OK(), 1, new byte[0]);
        two.run(Status.OK(), 1, new byte[0]);
        nextAsked();
        assertThat(second.result()).isEmpty();
        three.run(Status.OK(), 1, new byte[0]);
        await().until(() -> second.result().equals("none@0"));
    }

    @Test
    void readIndexWithoutAResponseIsRetriedUntilTheDeadline() throws InterruptedException {
        leadership.lead(1);
        Read read = new Read();
        nextAsked();
        nextAsked();
        skippedNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(2600));
        await().until(() -> read.result().equals("UNAVAILABLE"));
    }

    @Test
    void beyondTheBoundAReadIsRejectedAsBusy() {
        new Read();
        new Read();
        new Read();
        assertThat(new Read().result()).isEqualTo("BUSY");
    }

    @Test
    void largeReadsDoNotCrowdOutSmallReads() throws InterruptedException {
        Read large = new Read(10_000);
        assertThat(new Read(10_000).result()).isEqualTo("BUSY");
        Read small = new Read();
        assertThat(small.result()).isEmpty();

        leadership.lead(1);
        nextAsked().run(Status.OK(), 1, new byte[0]);

        await().until(() -> large.result().equals("none@0") && small.result().equals("none@0"));
        await().until(() -> new Read(10_000).result().isEmpty());
    }

    @Test
    void closeRejectsWaitingReads() throws InterruptedException {
        leadership.lead(1);
        Read read = new Read();
        nextAsked();
        Read behind = new Read();
        gate.close();
        assertThat(read.result()).isEqualTo("UNAVAILABLE");
        assertThat(behind.result()).isEqualTo("UNAVAILABLE");
        assertThat(new Read().result()).isEqualTo("UNAVAILABLE");
    }
}
