package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicatorTest {
    private static final String ROW = "orders@billing";

    private final FakeTidemark tidemark = new FakeTidemark();
    private final FakeBroker broker = new FakeBroker();
    private final RecordedLog log = new RecordedLog();
    private final List<Replicator> replicators = new ArrayList<>();

    private Replicator start(int attachTimeoutMillis, boolean strict) {
        Replicator replicator = new Replicator(broker, tidemark::connect, attachTimeoutMillis, strict, log);
        replicators.add(replicator);
        replicator.start();
        return replicator;
    }

    private static void awaitState(Replicator replicator, String state) {
        await().untilAsserted(() -> assertThat(replicator.statusFields()).containsEntry("tidemarkState", state));
    }

    @AfterEach
    void close() {
        replicators.forEach(Replicator::close);
        assertThat(log.errors).isEmpty();
    }

    @Test
    void nothingIsClaimedOrServedBeforeTheBrokerHasStartedAndLoaded() {
        tidemark.set(ROW, 0, 100);
        broker.role = Role.STARTING;
        Replicator replicator = start(60_000, false);
        AtomicLong served = new AtomicLong();
        assertThat(replicator.delayQuery(ROW, 0, () -> served.set(broker.offset(ROW, 0))))
                .isTrue();
        assertThat(tidemark.owner()).isEmpty();

        broker.role = Role.master(1);
        await().until(() -> served.get() != 0);
        assertThat(served).hasValue(100);
        assertThat(replicator.delay(() -> {})).isFalse();
    }

    @Test
    void withoutTidemarkTheBrokerServesItsOwnOffsetsAfterTheTimeout() {
        tidemark.down = true;
        Replicator replicator = start(50, false);
        await().until(() -> !replicator.delay(() -> {}) && broker.persisted);
        assertThat(broker.table).containsKey(TableMark.ROW);
    }

    @Test
    void strictModeServesNothingUntilTidemarkReturns() {
        tidemark.down = true;
        Replicator replicator = start(50, true);
        AtomicBoolean served = new AtomicBoolean();
        assertThat(replicator.delay(() -> served.set(true))).isTrue();
        awaitState(replicator, "DETACHED");
        assertThat(served).isFalse();
        CommitResult result = new CommitResult();
        replicator.committed(ROW, 0, result);
        assertThat(result.text).contains("DETACHED");

        tidemark.down = false;
        await().until(() -> !replicator.delay(() -> {}));
    }

    @Test
    void aMasterThatBecomesASlaveAndMasterAgainClaimsWithItsNewEpoch() {
        Replicator replicator = start(60_000, false);
        awaitState(replicator, "ATTACHED");
        broker.role = Role.SLAVE;
        awaitState(replicator, "SLAVE");
        broker.role = Role.master(3);
        awaitState(replicator, "ATTACHED");
        assertThat(replicator.statusFields()).containsEntry("tidemarkEpoch", "3");
    }

    @Test
    void aCommitDuringShutdownSurvivesTheNextStart() {
        broker.commit(ROW, 0, 100);
        Replicator first = start(60_000, false);
        await().until(() -> !first.delay(() -> {}));
        first.close();
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(100);

        broker.commit(ROW, 0, 110);
        start(60_000, false);
        await().until(() -> tidemark.offset(ROW, 0) == 110);
    }
}
