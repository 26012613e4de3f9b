package io.tidemark.raft.write;

import static io.tidemark.raft.write.RecordingCommit.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.write.OffsetCommitBatcher.BatchLimits;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.CommitOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Many threads submit commits while the batcher's thread sleeps and wakes; replay with {@code -Dtidemark.test.seed=N}. */
class BatcherTurnsTest {

    private static final int CLIENTS = 4;
    private static final int COMMITS = 2_000;

    private final long seed =
            Long.getLong("tidemark.test.seed", ThreadLocalRandom.current().nextLong());
    private final Leadership leadership = new Leadership();
    private final LinkedBlockingQueue<ProposedBatch> proposed = new LinkedBlockingQueue<>();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();

    /** By row: what is in the log, oldest first. Of the log's thread until that has ended. */
    private final Map<String, List<Long>> logged = new HashMap<>();

    private OffsetCommitBatcher start(int windowEntries) {
        OffsetTable table = new OffsetTable();
        OffsetCommitBatcher batcher = new OffsetCommitBatcher(
                new BatchLimits(windowEntries, 100_000, 1 << 24, Duration.ofMinutes(1), Duration.ofMinutes(1)),
                new CommitBatchBuilder(
                        100,
                        new TableCapacity(table, 1_000, Long.MAX_VALUE),
                        table,
                        () -> 0,
                        () -> false,
                        new StoreFailure(FailureKind.NO_SPACE, "full")),
                proposed::add,
                batch -> faults.add(new AssertionError("this node leads")),
                leadership,
                System::nanoTime,
                new StoreObserver() {},
                Runnable::run,
                faults::add);
        batcher.start();
        return batcher;
    }

    @RepeatedTest(4)
    void everyCommitCompletesOnceAndInPerThreadOrder() throws Exception {
        System.out.printf("BatcherTurnsTest: -Dtidemark.test.seed=%d%n", seed);
        Random random = new Random(seed);
        leadership.lead(1);
        List<List<RecordingCommit>> commits = IntStream.range(0, CLIENTS)
                .mapToObj(client -> IntStream.rangeClosed(1, COMMITS)
                        .mapToObj(offset -> new RecordingCommit("", position("topic" + client, 0, offset)))
                        .toList())
                .toList();
        try (OffsetCommitBatcher batcher = start(1 + random.nextInt(4))) {
            Thread log = begin("log", () -> settle(new Random(seed + 1)));
            List<Thread> clients = new ArrayList<>();
            for (List<RecordingCommit> own : commits) {
                Random pauses = new Random(random.nextLong());
                clients.add(begin(
                        "client",
                        () -> own.forEach(commit -> {
                            batcher.submit(commit.pending(batcher.deadlineFromNow()));
                            LockSupport.parkNanos(pauses.nextInt(4) == 0 ? pauses.nextInt(100_000) : 0);
                        })));
            }
            for (Thread client : clients) {
                while (client.isAlive()) {
                    batcher.pause(Duration.ofMillis(random.nextInt(3)));
                    batcher.resume();
                    client.join(1 + random.nextInt(10));
                }
            }
            await().untilAsserted(() -> assertThat(commits)
                    .allSatisfy(own ->
                            assertThat(own).noneMatch(commit -> commit.result().isEmpty())));
            log.interrupt();
            log.join();
        }
        assertThat(faults).isEmpty();
        assertThat(logged)
                .hasSize(CLIENTS)
                .allSatisfy((row, offsets) -> assertThat(offsets).isSorted().doesNotHaveDuplicates());
    }

    /** Each round ends in silence, so no later commit wakes the batcher for one that it has overlooked. */
    @Test
    void lastQueuedCommitIsAlwaysProposed() throws Exception {
        leadership.lead(1);
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try (OffsetCommitBatcher batcher = start(1)) {
            long revision = 0;
            for (int round = 0; round < COMMITS; round++) {
                for (int client = 0; client < CLIENTS; client++) {
                    RecordingCommit commit = new RecordingCommit("", position("topic" + client, 0, round));
                    clients.execute(() -> batcher.submit(commit.pending(batcher.deadlineFromNow())));
                }
                int waiting = CLIENTS;
                while (waiting > 0) {
                    ProposedBatch batch = nextProposed();
                    waiting -= batch.positions();
                    batch.applied(++revision, batch.positions());
                }
            }
        } finally {
            clients.shutdown();
        }
        assertThat(faults).isEmpty();
    }

    private ProposedBatch nextProposed() throws InterruptedException {
        return Objects.requireNonNull(proposed.poll(30, TimeUnit.SECONDS), "nothing was proposed");
    }

    private Thread begin(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setUncaughtExceptionHandler((failed, why) -> faults.add(why));
        thread.start();
        return thread;
    }

    /** Is the log: takes most batches, and sends some back for a moment. */
    private void settle(Random random) {
        try {
            for (long revision = 1; ; revision++) {
                ProposedBatch batch = nextProposed();
                if (random.nextInt(20) == 0) {
                    batch.returned();
                } else {
                    ((CommitOffsets) batch.command())
                            .forEach((row, queueId, offset) -> logged.computeIfAbsent(row, key -> new ArrayList<>())
                                    .add(offset));
                    batch.applied(revision, batch.positions());
                }
            }
        } catch (InterruptedException e) {
            // the test is over
        }
    }
}
