package io.tidemark.raft.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.RecordingRead;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches on a table that the test changes by hand. */
class WatchesTest {

    private static final Duration LONG_WAIT = Duration.ofMinutes(5);

    private final OffsetTable table = claimedTable();
    private final Watches watches = new Watches(table, 3);

    private static OffsetTable claimedTable() {
        OffsetTable claimed = OffsetTable.empty(FormatLevel.CLAIMS);
        claimed.apply(1, 1, 0, editor -> {
            editor.putClaim("a", new Claimant(0, "a", 1, false), 0);
            editor.putClaim("b", new Claimant(0, "b", 1, false), 0);
        });
        return claimed;
    }

    @AfterEach
    void close() {
        watches.close();
    }

    private void start(Watches.Pending<?> watch) {
        ReadRound round = new ReadRound();
        round.add(watch.firstRead(0));
        round.respond(table);
    }

    private RecordingRead<BrokerChanges> watch(String broker, Duration wait) {
        RecordingRead<BrokerChanges> listener = new RecordingRead<>();
        start(watches.ofBroker(broker, 1, wait, listener));
        return listener;
    }

    /** Returns once the watch thread has done the work that was scheduled before. */
    private void awaitIdle() {
        assertThat(watch("other", Duration.ZERO).awaitResult().isEmpty()).isTrue();
    }

    @Test
    void aChangeWakesOnlyTheWatchesOfItsBroker() {
        RecordingRead<BrokerChanges> a = watch("a", LONG_WAIT);
        RecordingRead<BrokerChanges> b = watch("b", LONG_WAIT);
        awaitIdle();
        table.apply(2, 1, 0, editor -> editor.put("t@g@a", 0, 7));
        table.forEachChangedBroker(watches::wake);

        assertThat(a.awaitRevision()).isEqualTo(2);
        assertThat(a.awaitResult().rows().offset(0)).isEqualTo(7);
        awaitIdle();
        assertThat(b.isDone()).isFalse();
    }

    @Test
    void anInstalledSnapshotWakesWatches() {
        RecordingRead<BrokerChanges> a = watch("a", LONG_WAIT);
        awaitIdle();
        OffsetTable installed = claimedTable();
        installed.apply(9, 1, 0, editor -> editor.put("t@g@a", 0, 7));
        table.replaceWith(installed);
        watches.wakeAll();

        assertThat(a.awaitResult().rows().offset(0)).isEqualTo(7);
    }

    @Test
    void aWaitEndsWithoutRowsOnTimeoutOrLossOfTheLeader() {
        assertThat(watch("a", Duration.ofMillis(10)).awaitResult().isEmpty()).isTrue();

        RecordingRead<BrokerChanges> leaderless = watch("a", LONG_WAIT);
        watches.leaderLost();
        assertThat(leaderless.awaitResult().isEmpty()).isTrue();
    }

    @Test
    void aCancelledWatchGetsNoResultAndFreesItsPlace() {
        List<RecordingRead<BrokerChanges>> abandoned = new ArrayList<>();
        for (boolean parked : List.of(false, false, false, true, true, true)) {
            RecordingRead<BrokerChanges> listener = new RecordingRead<>();
            Watches.Pending<?> cancelled = watches.ofBroker("a", 1, LONG_WAIT, listener);
            if (parked) {
                start(cancelled);
                awaitIdle();
                cancelled.cancel();
            } else {
                cancelled.cancel();
                start(cancelled);
            }
            abandoned.add(listener);
        }
        table.apply(2, 1, 0, editor -> editor.put("t@g@a", 0, 7));
        table.forEachChangedBroker(watches::wake);

        assertThat(watch("a", LONG_WAIT).awaitRevision()).isEqualTo(2);
        assertThat(abandoned).noneMatch(RecordingRead::isDone);
    }

    @Test
    void brokersTakeTurns() {
        table.apply(2, 1, 0, editor -> {
            editor.put("t@g@a", 0, 7);
            editor.put("t@g@b", 0, 7);
        });
        List<String> served = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> allStarted = new CompletableFuture<>();
        try (Watches many = new Watches(table, 100)) {
            for (String broker : List.of("a", "a", "a", "a", "a", "b")) {
                start(many.ofBroker(broker, 1, LONG_WAIT, new ReadListener<>() {
                    @Override
                    public void completed(long revision, BrokerChanges changes) {
                        allStarted.join();
                        served.add(broker);
                    }

                    @Override
                    public void failed(StoreFailure failure) {
                        served.add(failure.toString());
                    }
                }));
            }
            allStarted.complete(null);
            await().until(() -> served.size() == 6);
        }

        assertThat(served.indexOf("b")).isBetween(1, 2);
    }

    @Test
    void watchesAreLimitedAndFailOnClose() {
        List<RecordingRead<BrokerChanges>> parked =
                Stream.of("a", "a", "b").map(broker -> watch(broker, LONG_WAIT)).toList();
        assertThat(watch("a", LONG_WAIT).awaitFailure().kind()).isEqualTo(FailureKind.BUSY);
        watches.close();

        parked.forEach(watch -> assertThat(watch.awaitFailure().kind()).isEqualTo(FailureKind.UNAVAILABLE));
        assertThat(watch("a", LONG_WAIT).awaitFailure().kind()).isEqualTo(FailureKind.UNAVAILABLE);
    }
}
