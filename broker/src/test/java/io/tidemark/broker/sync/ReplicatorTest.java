package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicatorTest {
    private static final String ROW = "orders@billing";

    private final FakeTidemark tidemark = new FakeTidemark();
    private final FakeBroker broker = new FakeBroker();
    private final RecordedLog log = new RecordedLog();
    private final List<ReplicatorThreads> threads = new ArrayList<>();

    private Replicator start(int attachTimeoutMillis, boolean strict) {
        Replicator replicator = new Replicator(
                broker,
                tidemark::connect,
                attachTimeoutMillis,
                strict ? Mode.STRICT : broker.mode,
                new SystemEnvironment(log),
                log);
        ReplicatorThreads started = new ReplicatorThreads(replicator, log);
        threads.add(started);
        started.start(() -> {}, () -> {});
        return replicator;
    }

    /** Sends a query, and returns "served" with the offset that it got, or "rejected". */
    private CompletableFuture<String> query(Replicator replicator) {
        return pass(replicator.events().query(ROW, 0));
    }

    private CompletableFuture<String> pass(PendingQuery query) {
        CompletableFuture<String> result = new CompletableFuture<>();
        DelayedRequest request = new DelayedRequest() {
            @Override
            public void serve() {
                result.complete("served " + broker.offset(ROW, 0));
            }

            @Override
            public void reject() {
                result.complete("rejected");
            }
        };
        if (!query.delay(request)) {
            request.serve();
        }
        return result.orTimeout(30, TimeUnit.SECONDS);
    }

    private void stop() {
        threads.forEach(ReplicatorThreads::close);
    }

    private static void awaitState(Replicator replicator, String state) {
        await().untilAsserted(() -> assertThat(replicator.status().fields()).containsEntry("tidemarkState", state));
    }

    @AfterEach
    void close() {
        stop();
        assertThat(log.errors).isEmpty();
    }

    @Test
    void aStartIsRecordedOnceItHasLockedTheStoreEvenWithoutARole() {
        String earlier = "version=1 id=1 saves=0 mark=0 file=%d backup=0 delayFile=0 delayBackup=0 deleted=0 earlier=1"
                .formatted(broker.fileDigest);
        broker.record = earlier;
        Replicator replicator =
                new Replicator(broker, tidemark::connect, 60_000, Mode.FULL, new SystemEnvironment(log), log);
        replicator.recordSaves();
        assertThat(broker.record).isEqualTo(earlier);

        broker.locked = true;
        replicator.recordSaves();
        assertThat(broker.record).isNotEqualTo(earlier).contains(" id=1 ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void delayedMessagesAreReleasedWhenTheTimerFails(boolean strict) {
        broker.role = Role.STARTING;
        broker.delayLevels.starts.set(true);
        Replicator replicator = new Replicator(
                broker, tidemark::connect, 60_000, strict ? Mode.STRICT : Mode.FULL, new SystemEnvironment(log), log);
        replicator.tick();
        assertThat(broker.delayLevels.held).isTrue();

        broker.roleFailure = new NoSuchMethodError();
        replicator.tick();

        assertThat(broker.delayLevels.held).isFalse();
        assertThat(log.errors).hasSize(1);
        log.errors.clear();
    }

    @Test
    void nothingIsClaimedOrServedBeforeTheBrokerHasStartedAndLoaded() {
        tidemark.set(ROW, 0, 100);
        broker.role = Role.STARTING;
        Replicator replicator = start(60_000, false);
        CompletableFuture<String> first = query(replicator);
        assertThat(first).isNotDone();
        assertThat(tidemark.owner()).isEmpty();

        broker.role = Role.master(1);
        await().until(() -> query(replicator).isDone());
        assertThat(query(replicator).join()).isEqualTo("served 100");
    }

    @Test
    void withoutTidemarkTheBrokerServesItsOwnOffsetsAfterTheTimeout() {
        tidemark.down = true;
        broker.commit(ROW, 0, 7);
        assertThat(query(start(50, false)).join()).isEqualTo("served 7");
    }

    @Test
    void aQueryIsRejectedInTimeIfTheAttachTimeoutIsLongerThanClientsWait() {
        tidemark.down = true;
        assertThat(query(start(600_000, false)).join()).isEqualTo("rejected");
    }

    @Test
    void strictModeRejectsQueriesUntilTidemarkReturns() {
        tidemark.down = true;
        Replicator replicator = start(50, true);
        assertThat(query(replicator).join()).isEqualTo("rejected");
        awaitState(replicator, "DETACHED");
        CommitResult result = new CommitResult();
        replicator.events().committed(ROW, 0, replicator.events().beginCommit(ROW, 0, 7, result));
        assertThat(result.text).contains("DETACHED");

        tidemark.down = false;
        await().until(() -> query(replicator).join().startsWith("served"));
    }

    @ParameterizedTest
    @CsvSource({"false, served 7", "true, rejected"})
    void anErrorInTheTimerLeavesNoQueryWithoutAResponseAndIsSurvived(boolean strict, String result) {
        broker.commit(ROW, 0, 7);
        broker.roleFailure = new OutOfMemoryError("injected");
        Replicator replicator = start(60_000, strict);
        assertThat(query(replicator).join()).isEqualTo(result);
        awaitState(replicator, "DETACHED");

        broker.roleFailure = null;
        await().until(() -> tidemark.notices.contains("failed"));
        awaitState(replicator, "ATTACHED");
        assertThat(log.errors).hasSize(1);
        log.errors.clear();
    }

    @Test
    void anErrorInTheSyncThreadMakesTheBrokerServeItsOwnOffsets() {
        broker.commit(ROW, 0, 7);
        broker.logFailure = new NoSuchMethodError("injected");
        Replicator replicator = start(60_000, false);
        await().until(() -> query(replicator).join().equals("served 7"));
        assertThat(replicator.hasFailed()).isTrue();
        CommitResult result = new CommitResult();
        replicator.events().committed(ROW, 0, replicator.events().beginCommit(ROW, 0, 7, result));
        assertThat(result.text).contains("not durable", "internal error");
        await().until(() -> !log.errors.isEmpty());
        stop();
        log.errors.clear();
    }

    @Test
    void aMasterThatBecomesASlaveAndMasterAgainClaimsWithItsNewEpoch() {
        Replicator replicator = start(60_000, false);
        awaitState(replicator, "ATTACHED");
        broker.role = Role.SLAVE;
        awaitState(replicator, "SLAVE");
        broker.role = Role.master(3);
        awaitState(replicator, "ATTACHED");
        assertThat(replicator.status().fields()).containsEntry("tidemarkEpoch", "3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueryThatStraddlesAPromotionIsNotServedByTheUnloadedMaster(boolean hasPassed) {
        Replicator replicator =
                new Replicator(broker, tidemark::connect, 60_000, Mode.FULL, new SystemEnvironment(log), log);
        stepUntil(replicator, () -> replicator.token() != 0);
        broker.commit(ROW, 0, 20);
        stepUntil(replicator, () -> tidemark.offset(ROW, 0) == 20);
        broker.role = Role.SLAVE;
        replicator.tick();
        tidemark.set(ROW, 0, 80);
        PendingQuery query = replicator.events().query(ROW, 0);
        if (hasPassed) {
            stepUntil(replicator, pass(query)::isDone);
        }

        broker.role = Role.master(1);
        replicator.tick();

        if (hasPassed) {
            assertThat(query.offset()).isEqualTo(80);
        } else {
            CompletableFuture<String> result = pass(query);
            assertThat(result).isNotDone();
            stepUntil(replicator, result::isDone);
            assertThat(result.join()).isEqualTo("served 80");
        }
        replicator.stop();
        replicator.finish();
    }

    private static void stepUntil(Replicator replicator, BooleanSupplier isDone) {
        await().pollInSameThread().until(() -> {
            replicator.tick();
            replicator.recordSaves();
            replicator.step();
            return isDone.getAsBoolean();
        });
    }

    @Test
    void aCommitDuringShutdownSurvivesTheNextStart() {
        broker.commit(ROW, 0, 100);
        Replicator first = start(60_000, false);
        awaitState(first, "ATTACHED");
        await().until(() -> query(first).isDone());
        stop();
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(100);

        broker.commit(ROW, 0, 110);
        start(60_000, false);
        await().until(() -> tidemark.offset(ROW, 0) == 110);
    }

    @ParameterizedTest
    @CsvSource({"false, served 7", "true, rejected"})
    void aBrokerThatNeverGetsARoleStopsDelayingQueriesAndReportsIt(boolean strict, String result) {
        broker.role = Role.STARTING;
        broker.commit(ROW, 0, 7);
        Replicator replicator = start(50, strict);

        assertThat(query(replicator).join()).isEqualTo(result);

        await().until(() -> tidemark.notices.contains("no-role"));
        assertThat(query(replicator).join()).isEqualTo(result);
        await().until(() -> strict || query(replicator).isDone());
    }

    @Test
    void savesAreRecordedWhileTidemarkHangs() {
        awaitState(start(60_000, false), "ATTACHED");

        synchronized (tidemark) {
            broker.commit(ROW, 0, 7);
            await().until(() -> Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread ->
                            thread.getName().equals("tidemark-sync") && thread.getState() == Thread.State.BLOCKED));
            broker.saves = true;

            await().until(() -> broker.record.contains(" file=1 "));
        }
    }

    @Test
    void aCopyThatLandsOnAMasterIsMergedAgain() {
        broker.commit(ROW, 0, 100);
        Replicator replicator = start(60_000, false);
        await().until(() -> tidemark.offset(ROW, 0) == 100);
        FakeBroker oldMaster = broker.replica();
        broker.role = Role.master(2);
        await().until(() -> "2".equals(replicator.status().fields().get("tidemarkEpoch")));
        broker.commit(ROW, 0, 500);
        await().until(() -> tidemark.offset(ROW, 0) == 500);

        broker.copy(new TreeMap<>(oldMaster.table));

        await().until(() -> broker.offset(ROW, 0) == 500);
        assertThat(tidemark.notices).isEmpty();
    }

    @Test
    void servingAnOlderOffsetThanTidemarksIsReported() {
        tidemark.set(ROW, 0, 100);
        tidemark.down = true;
        Replicator replicator = start(50, false);
        awaitState(replicator, "DETACHED");
        assertThat(replicator.events().query(ROW, 0).offset()).isNull();

        tidemark.down = false;

        await().until(() -> tidemark.notices.contains("late-load"));
    }

    @Test
    void aBrokerAtANewAddressReadsItsOffsetsWhileItStarts() {
        broker.commit(ROW, 0, 100);
        start(60_000, false);
        await().until(() -> tidemark.offset(ROW, 0) == 100);
        stop();
        tidemark.idleMillis = 5_000;
        FakeBroker moved = new FakeBroker();
        moved.address = "moved:10911";
        Replicator replicator =
                new Replicator(moved, tidemark::connect, 50, Mode.FULL, new SystemEnvironment(log), log);

        replicator.follow();
        tidemark.down = true;
        replicator.tick();
        replicator.step();

        assertThat(moved.offset(ROW, 0)).isEqualTo(100);
    }
}
