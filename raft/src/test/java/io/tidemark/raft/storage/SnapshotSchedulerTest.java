package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.SnapshotScheduler.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotSchedulerTest {

    private static final long RESERVE = 1_000_000;
    private static final long LOG_MAX = 10_000;

    @TempDir
    Path temporary;

    private final Troubles troubles = new Troubles();
    private final FakeTable table = new FakeTable();
    private final FollowerReads followers = new FollowerReads();
    private final Deque<Closure> taking = new ConcurrentLinkedDeque<>();
    private DataDirectory directory = DataDirectory.at(Path.of("unset"));
    private SnapshotPublisher publisher = new SnapshotPublisher(directory, table, () -> {}, troubles);
    private long free = Long.MAX_VALUE;

    private final AtomicLong nanos = new AtomicLong();

    /** How often the scheduler has looked at the clock. */
    private final AtomicInteger looks = new AtomicInteger();

    @BeforeEach
    void create() throws IOException {
        directory = DataDirectory.at(temporary.resolve("node"));
        directory.create();
        publisher = new SnapshotPublisher(directory, table, () -> {}, troubles);
    }

    @AfterEach
    void close() {
        publisher.close();
    }

    @Test
    void takesASnapshotEachIntervalWhenThereIsSomethingNew() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 10;
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOT_YET);
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOT_YET);
        saved(10);
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOTHING_NEW);
        table.index = 11;
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOT_YET);
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        saved(11);
        await().untilAsserted(() -> assertThat(directory.publishedFile()).hasContent("at 11"));
    }

    @Test
    void republishesMissingFilesEvenWithoutNewEntries() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 10;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        saved(10);
        await().until(() -> Files.exists(directory.publishedFile()));
        Files.delete(directory.publishedFile());
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOTHING_NEW);
        await().untilAsserted(() -> assertThat(directory.publishedFile()).hasContent("at 10"));
    }

    @Test
    void anInstalledSnapshotCountsAsSaved() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 50;
        writeSnapshot(50, "installed");
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOTHING_NEW);
    }

    @Test
    void doesNotTakeTwoAtOnce() {
        SnapshotScheduler scheduler = scheduler();
        table.index = 1;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        pass(Duration.ofMinutes(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.IN_FLIGHT);
        assertThat(taking).hasSize(1);
    }

    @Test
    void reportsSnapshotAgeDurationAndFailures() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 10;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        pass(Duration.ofSeconds(1));
        saved(10);
        assertThat(scheduler.figures().took()).isEqualTo(Duration.ofSeconds(1));
        assertThat(scheduler.figures().age()).isEqualTo(Duration.ofSeconds(1));
        assertThat(scheduler.figures().index()).isEqualTo(10);
        assertThat(scheduler.figures().bytes()).isEqualTo("at 10".length());

        pass(Duration.ofSeconds(30));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOTHING_NEW);
        assertThat(scheduler.figures().age()).as("of an idle node").isZero();

        table.index = 11;
        free = 0;
        pass(Duration.ofSeconds(30));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NO_SPACE);
        assertThat(scheduler.figures().age()).isEqualTo(Duration.ofSeconds(30));
        assertThat(scheduler.figures().failures()).isEqualTo(1);
    }

    @Test
    void keepsTheIntervalHoweverLongSnapshotsTake() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        pass(Duration.ofSeconds(5));
        for (long index = 1; index <= 4; index++) {
            table.index = index;
            assertThat(scheduler.tick()).as("snapshot %d", index).isEqualTo(Outcome.BEGUN);
            pass(Duration.ofSeconds(3));
            saved(index);
            pass(Duration.ofMillis(1_999));
            assertThat(scheduler.tick()).isEqualTo(Outcome.NOT_YET);
            pass(Duration.ofMillis(1));
        }
    }

    @Test
    void onlyReplacesTheFileWhileAFollowerCopiesUnlessTheLogIsTooLarge() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 1;
        followers.opened();
        Path file = directory.log().resolve("000004.log");
        Files.write(file, new byte[(int) LOG_MAX]);
        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.FILE_ONLY);
        await().untilAsserted(() -> assertThat(directory.publishedFile()).hasContent("table at 1"));

        Files.write(file, new byte[(int) LOG_MAX + 1]);
        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.BEGUN);
        saved(1);
        Files.delete(file);
        table.index = 2;
        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.FILE_ONLY);
        followers.closed();
        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.BEGUN);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void skipsLargeSnapshotsForUpTo30SecondsWhileARestartStaysQuick(boolean quickToReplay, long membersIndex)
            throws Exception {
        SnapshotScheduler scheduler = scheduler();
        writeSnapshot(1, "x".repeat((int) SnapshotScheduler.LARGE_BYTES));
        table.quickToReplay = quickToReplay;
        table.membersIndex = membersIndex;
        for (long index = 2; index <= 6; index++) {
            table.index = index;
            assertThat(nextInterval(scheduler)).isEqualTo(Outcome.FILE_ONLY);
            await().untilAsserted(() -> assertThat(directory.publishedFile()).hasContent("table at " + table.index));
        }

        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.BEGUN);
    }

    @Test
    void snapshotsALargeTableWhoseLogHasGrownLong() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        writeSnapshot(1, "x".repeat((int) SnapshotScheduler.LARGE_BYTES));
        table.index = 2;
        Files.write(Files.createDirectories(directory.log()).resolve("1.sst"), new byte[(int) LOG_MAX / 4 + 1]);

        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.BEGUN);
    }

    @Test
    void snapshotsSmallTablesAndHeavilyChangedLargeTablesWithNewMembers() throws Exception {
        table.membersIndex = 2;
        SnapshotScheduler scheduler = scheduler();
        writeSnapshot(1, "x".repeat((int) SnapshotScheduler.LARGE_BYTES));
        table.index = 2;
        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.BEGUN);
        saved(2);

        table.index = 3;
        table.quickToReplay = true;
        assertThat(nextInterval(scheduler)).isEqualTo(Outcome.BEGUN);
    }

    private Outcome nextInterval(SnapshotScheduler scheduler) {
        pass(Duration.ofSeconds(5));
        return scheduler.tick();
    }

    @Test
    void skipsWithoutSpaceAndReportsItUntilItWorksAgain() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        writeSnapshot(1, "x".repeat(1_000));
        table.index = 2;
        free = RESERVE + 1_499;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NO_SPACE);
        assertThat(troubles.lines()).singleElement().asString().contains("free=1001499 needed=1001500");
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOT_YET);
        free = RESERVE + 1_500;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        assertThat(directory.snapshotBallastFile()).hasSize(64 * 1024);
        assertThat(troubles.lines()).isNotEmpty();
        saved(2);
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void reportsNoSpaceForALeadersSnapshotEvenWithNothingToSave() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        writeSnapshot(1, "x".repeat(1_000));
        table.index = 1;
        free = 0;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NO_SPACE);
        assertThat(troubles.lines()).singleElement().asString().contains("free=0", "free space on that disk");
        free = Long.MAX_VALUE;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.NOTHING_NEW);
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void reportsAFailureAndTriesAgain() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 1;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        taking.remove().run(new Status(RaftError.EINTERNAL, "no room in the file"));
        assertThat(troubles.lines()).singleElement().asString().contains("no room in the file");
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        saved(1);
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void savesNowForAnOrderedStop() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        assertThat(scheduler.saveNow(Duration.ofSeconds(5)))
                .as("nothing applied")
                .isTrue();
        table.index = 7;
        followers.opened();
        Thread jraft = new Thread(() -> {
            await().atMost(20, TimeUnit.SECONDS).until(() -> !taking.isEmpty());
            table.index = 8; // it follows the next leader meanwhile
            try {
                saved(7);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        });
        jraft.start();
        assertThat(scheduler.saveNow(Duration.ofSeconds(20))).isTrue();
        jraft.join();
        assertThat(scheduler.saveNow(Duration.ofMillis(1))).as("never ends").isFalse();
    }

    @Test
    void requestedSnapshotsUseAtMostHalfOfTheTime() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 1;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        pass(Duration.ofSeconds(2));
        saved(1);
        table.index = 2;
        pass(Duration.ofMillis(1_999));
        FutureTask<Long> asked = new FutureTask<>(() -> scheduler.saveRequested(2, Duration.ofSeconds(20)));
        new Thread(asked).start();
        int before = looks.get();
        await().until(() -> looks.get() > before + 1);
        assertThat(taking).as("over for less than the 2 s that it took").isEmpty();

        pass(Duration.ofMillis(1));
        await().until(() -> !taking.isEmpty());
        saved(2);
        assertThat(asked.get()).isEqualTo(2);
        assertThat(scheduler.saveRequested(2, Duration.ofSeconds(20)))
                .as("saved already")
                .isEqualTo(2);
    }

    @Test
    void pauseBeforeARequestedSnapshotIsAtMostAQuarterOfItsTimeout() throws Exception {
        SnapshotScheduler scheduler = scheduler();
        table.index = 1;
        pass(Duration.ofSeconds(5));
        assertThat(scheduler.tick()).isEqualTo(Outcome.BEGUN);
        pass(Duration.ofSeconds(50));
        saved(1);
        table.index = 2;
        pass(Duration.ofSeconds(15));
        FutureTask<Long> asked = new FutureTask<>(() -> scheduler.saveRequested(2, Duration.ofSeconds(60)));
        new Thread(asked).start();
        await().until(() -> !taking.isEmpty());
        saved(2);
        assertThat(asked.get()).isEqualTo(2);
    }

    @Test
    void worksOnItsOwnThread() throws Exception {
        try (SnapshotScheduler scheduler = new SnapshotScheduler(
                new SnapshotSchedule(Duration.ofMillis(20), 0, LOG_MAX),
                directory,
                table,
                this::writeAtOnce,
                followers,
                new SnapshotBallast(directory),
                publisher,
                troubles)) {
            scheduler.start();
            table.index = 3;
            await().untilAsserted(() -> assertThat(directory.publishedFile()).hasContent("at 3"));
        }
    }

    private void writeAtOnce(Closure done) {
        try {
            writeSnapshot(table.index, "at " + table.index);
            done.run(Status.OK());
        } catch (IOException e) {
            done.run(new Status(RaftError.EINTERNAL, "%s", e));
        }
    }

    private SnapshotScheduler scheduler() {
        return new SnapshotScheduler(
                new SnapshotSchedule(Duration.ofSeconds(5), RESERVE, LOG_MAX),
                directory,
                table,
                taking::add,
                followers,
                new SnapshotBallast(directory),
                publisher,
                troubles,
                disk -> free,
                () -> {
                    looks.incrementAndGet();
                    return nanos.get();
                });
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private void saved(long index) throws IOException {
        writeSnapshot(index, "at " + index);
        taking.remove().run(Status.OK());
    }

    private void writeSnapshot(long index, String content) throws IOException {
        Path snapshot = directory.snapshots().resolve("snapshot_" + index);
        Files.createDirectory(snapshot);
        Files.writeString(snapshot.resolve(DataDirectory.OFFSETS_FILE), content);
    }
}
