package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.wire.AdminCommand;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes of admin tools, on their way from a master to the history. */
class AdminChangesTest extends TermFixture {
    private static final String RESET_TO_0 = "RESET [orders@billing {0=100}] to [orders@billing {0=0}]";

    private static AdminCommand command(AdminCommand.Kind kind) {
        return new AdminCommand(kind, "192.0.2.7", "at the broker", 1);
    }

    private static AdminCommand reset(Running master, long offset) {
        AdminCommand command = command(AdminCommand.Kind.RESET);
        try (AdminChanges.Request request = master.context.inbox.adminChanges.begin(ROW::equals)) {
            long before = master.broker.offset(ROW, 0);
            master.broker.commit(ROW, 0, offset);
            request.set(command, ROW, Map.of(0, before), Map.of(0, offset));
        }
        return command;
    }

    private Running observer() {
        FakeBroker broker = new FakeBroker();
        broker.mode = Mode.OBSERVE;
        broker.commit(ROW, 0, 100);
        return start(broker);
    }

    private static void skipOnServerSide(Running master) {
        master.context.inbox.resets.adopt(reset(master, 500), ROW, Map.of(0, 100L), Map.of(0, 500L));
        master.run(1);
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void aResetIsOneEventWithTheUnpublishedOldOffset(Mode mode) {
        FakeBroker broker = new FakeBroker();
        broker.mode = mode;
        broker.commit(ROW, 0, 90);
        Running master = start(broker);
        broker.commit(ROW, 0, 100);
        reset(master, 0);
        broker.commit(ROW, 0, 3);
        master.run(2);

        assertThat(tidemark.events).containsExactly(RESET_TO_0);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(3);
    }

    @Test
    void aChangeThatIsReadBeforeItsRequestEndsIsNotPublishedAnonymously() {
        Running master = attachedMaster();
        try (AdminChanges.Request request = master.context.inbox.adminChanges.begin(ROW::equals)) {
            master.broker.remove(ROW);
            master.stepAfter(500);
            request.replaced(command(AdminCommand.Kind.DELETE), ROW, Map.of(0, 100L), Map.of());
        }
        master.run(2);

        assertThat(tidemark.events).containsExactly("DELETE [orders@billing {0=100}] to [orders@billing replace {}]");
        assertThat(tidemark.rowNames()).isEmpty();
    }

    @Test
    void aRequestThatHangsDoesNotStopThePublishing() {
        Running master = attachedMaster();
        AdminChanges.Request request = master.context.inbox.adminChanges.begin(ROW::equals);
        master.broker.commit(ROW, 0, 101);
        master.run(2);
        request.close();

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(101);
    }

    @Test
    void resetsDuringAnOutageArriveInOrderBeforeTheLaterProgress() {
        Running master = attachedMaster();
        tidemark.down = true;
        reset(master, 0);
        master.run(5);
        master.broker.commit(ROW, 0, 20);
        reset(master, 500);
        master.broker.commit(ROW, 0, 510);
        tidemark.down = false;
        master.run(2);

        assertThat(tidemark.events)
                .containsExactly(RESET_TO_0, "RESET [orders@billing {0=20}] to [orders@billing {0=500}]");
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(510);
    }

    @Test
    void anOutageKeepsABoundedNumberOfChangesAndStillPublishesTheOffsets() {
        Running master = attachedMaster();
        for (int i = 1; i <= AdminChanges.QUEUED_POSITIONS_MAX; i++) {
            reset(master, 100 + i);
        }
        while (!master.context.inbox.adminChanges.isEmpty()) {
            master.stepAfter(1);
        }
        master.run(1);

        assertThat(tidemark.events.size()).isBetween(10_000, AdminChanges.QUEUED_POSITIONS_MAX / 4);
        assertThat(log.lines)
                .filteredOn(line -> line.contains("the history will lack"))
                .hasSize(1);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(100 + AdminChanges.QUEUED_POSITIONS_MAX);
    }

    @Test
    void aWriteWhoseResponseIsLostIsOneEvent() {
        Running master = attachedMaster();
        tidemark.losesResponse = true;
        reset(master, 0);
        master.run(2);

        assertThat(tidemark.events).containsExactly(RESET_TO_0);
    }

    @Test
    void aWriteThatArrivesJustBeforeItsCopyIsOneEvent() {
        Running master = attachedMaster();
        tidemark.delaysWrite = true;
        reset(master, 0);
        master.broker.commit(ROW, 0, 3);
        master.run(2);

        assertThat(tidemark.events).containsExactly(RESET_TO_0);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(3);
    }

    @Test
    void aChangeThatTidemarkRejectsIsPublishedWithoutItsAuthor() {
        Running master = attachedMaster();
        tidemark.rejectsAdminChanges = true;
        reset(master, 0);
        master.run(2);

        assertThat(tidemark.events).containsExactly("anonymous orders@billing {0=0}");
        assertThat(log.lines).anyMatch(line -> line.contains("the history will lack"));
    }

    @Test
    void aResetInTidemarkOverrulesAnUnwrittenChangeOfAnAttachedBrokerAndStaysHeld() {
        Running master = attachedMaster();
        // The tool's change waits until the log is safe.
        master.broker.safe = 1_000;
        master.broker.end = 1_001;
        reset(master, 0);
        tidemark.reset(ROW, 0, 50);
        master.runUntil(() -> master.broker.offset(ROW, 0) == 50);
        master.broker.safe = Long.MAX_VALUE;
        master.receiveChanges();

        assertThat(tidemark.events).isEmpty();
        assertThat(tidemark.isHeld(ROW, 0)).isTrue();
        assertThat(master.broker.offset(ROW, 0)).isEqualTo(50);
        assertThat(tidemark.notices).containsExactly("overruled");
    }

    @Test
    void aResetThatWaitedInTidemarkGivesWayInTheQueueThatAToolHasChanged() {
        Running master = attachedMaster();
        master.broker.commit(ROW, 1, 100);
        master.run(2);
        tidemark.down = true;
        tidemark.reset(ROW, 0, 50);
        tidemark.reset(ROW, 1, 50);
        reset(master, 0);
        master.run(1);
        tidemark.down = false;
        master.receiveChanges();
        master.run(2);

        assertToolPrevails(master);
        assertThat(master.broker.offset(ROW, 1)).isEqualTo(50);
        assertThat(tidemark.isHeld(ROW, 1)).isTrue();
    }

    @Test
    void aDeleteThatWaitedInTidemarkGivesWayToAToolsChange() {
        Running master = attachedMaster();
        tidemark.down = true;
        tidemark.replace(ROW, Map.of());
        reset(master, 0);
        master.run(1);
        tidemark.down = false;
        master.receiveChanges();
        master.run(2);

        assertToolPrevails(master);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeThatWaitedForABrokersStartGivesWayToAToolsChangeBeforeItsAttachment(boolean deletes) {
        FakeBroker stopped = attachedMaster().broker;
        tidemark.down = true;
        if (deletes) {
            tidemark.replace(ROW, Map.of());
        } else {
            tidemark.reset(ROW, 0, 50);
        }
        Running master = start(stopped.saved());
        reset(master, 0);
        master.run(1);
        tidemark.down = false;
        master.run(20);

        assertToolPrevails(master);
    }

    private void assertToolPrevails(Running master) {
        assertThat(master.broker.offset(ROW, 0)).isZero();
        assertThat(tidemark.offset(ROW, 0)).isZero();
        assertThat(tidemark.isHeld(ROW, 0)).isFalse();
        assertThat(tidemark.events).hasSize(1);
        assertThat(tidemark.notices).containsExactly("dropped-changes");
    }

    @Test
    void eachDroppedChangeIsNamed() {
        Running master = observer();
        for (List<String> rows : List.of(List.of(ROW, "orders@audit"), List.of("orders@later"))) {
            tidemark.watchDelayed = true;
            rows.forEach(row -> tidemark.reset(row, 0, 50));
            master.receiveChanges();
            master.run(2);

            assertThat(tidemark.noticeTexts).last().asString().contains(rows);
        }
    }

    @Test
    void aResetInTidemarkAfterAWrittenChangeRaisesNoNotice() {
        Running master = attachedMaster();
        reset(master, 0);
        master.run(1);
        tidemark.reset(ROW, 0, 50);
        master.receiveChanges();
        master.run(2);

        assertThat(master.broker.offset(ROW, 0)).isEqualTo(50);
        assertThat(tidemark.notices).isEmpty();
    }

    @Test
    void theOldOffsetThatAPullCommitsAfterASkipIsNoRewind() {
        Running master = observer();
        skipOnServerSide(master);
        master.broker.commit(ROW, 0, 104);
        master.run(10);

        assertThat(tidemark.events).hasSize(1);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(500);
    }

    @Test
    void aBackwardCommitIsARewindOnceTheConsumerHasConfirmedTheSkip() {
        Running master = observer();
        skipOnServerSide(master);
        assertThat(master.context.inbox.resets.carriedOutBy(ROW, 0, 500, 500)).isNull();
        master.broker.commit(ROW, 0, 104);
        master.run(1);

        assertThat(tidemark.events).last().isEqualTo("anonymous orders@billing {0=104}");
    }

    @Test
    void aSkipThatNoConsumerConfirmsStopsHidingTheBrokersOffset() {
        Running master = observer();
        skipOnServerSide(master);
        master.broker.commit(ROW, 0, 104);
        master.run(47);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(104);
    }

    @Test
    void onlyTheFirstCommitOfItsOffsetCarriesOutAClientSideReset() {
        Running master = observer();
        master.broker.consumers.usesServerSide = false;
        master.broker.consumers.registered.add(FakeConsumers.pushConsumer("a"));
        Resets resets = master.context.inbox.resets;
        AdminCommand command = command(AdminCommand.Kind.RESET);
        resets.adopt(command, ROW, Map.of(0, 100L), Map.of(0, 500L));

        assertThat(resets.carriedOutBy(ROW, 0, 100, 104)).isNull();
        assertThat(resets.carriedOutBy(ROW, 1, 104, 500)).isNull();
        assertThat(resets.carriedOutBy(ROW, 0, 104, 500)).isSameAs(command);
        assertThat(resets.carriedOutBy(ROW, 0, 500, 500)).isNull();
    }
}
