package io.tidemark.broker.sync.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of a reset's record, with consumers that follow it. */
class ResetsTest extends ResetFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherTimeNorAQueryNorAnOldCommitEndsAReset(boolean serverSide) {
        consumers.usesServerSide = serverSide;
        Client stuck = push("a");
        reset(900);

        for (int hour = 0; hour < 3; hour++) {
            assertThat(query(unregistered("monitor", false))).isEqualTo(900);
            assertThat(commit(stuck, 200)).isEqualTo(900);
            passSeconds(3_600);
        }

        assertThat(status()).isEqualTo("WAITING a");
        assertThat(isHeld()).isTrue();
        assertThat(resets.isIdle()).isFalse();
    }

    @Test
    void aPushConsumerIsRedirectedAndFollowsWithItsNextPull() {
        Client a = push("a");
        reset(100);
        assertThat(status()).isEqualTo("WAITING");

        assertThat(pull(a, 200)).isEqualTo(100);
        assertThat(broker.isResetPending(ROW, 0)).isFalse();
        assertThat(status()).isEqualTo("WAITING a");
        assertThat(isHeld()).isTrue();

        assertThat(start(a)).isEqualTo(100);
        assertThat(isHeld()).isFalse();
        assertThat(status()).isEqualTo("UNMOVED a");
        assertThat(commit(a, 110)).isEqualTo(110);
        assertThat(status()).isEqualTo("FOLLOWED");
        assertThat(commit(a, 100)).isEqualTo(100);
        assertThat(status()).isEqualTo("FOLLOWED");
    }

    @Test
    void aResetOutlastsAConsumerThatEndsBeforeItContinues() {
        Client a = push("a");
        reset(100);
        pull(a, 200);
        assertThat(commit(a, 205)).isEqualTo(100);
        close(a);
        assertThat(status()).isEqualTo("WAITING");

        assertThat(start(push("b"))).isEqualTo(100);
        assertThat(status()).isEqualTo("FOLLOWED");
    }

    @Test
    void aConsumerWithoutABacklogIsNotCalledBlocked() {
        broker.end = 200;
        Client a = push("a");
        reset(100);
        pull(a, 200);
        start(a);
        assertThat(status()).isEqualTo("FOLLOWED");
    }

    @Test
    void aRecordStaysWhileItsConsumerMayBeBlocked() {
        Client a = push("a");
        reset(100);
        pull(a, 200);
        start(a);
        passSeconds(3_600);
        assertThat(status()).isEqualTo("UNMOVED a");

        start(push("b"));
        assertThat(status()).isEqualTo("FOLLOWED");
    }

    @Test
    void aFollowedResetIsFreedAfterTenMinutes() {
        reset(100);
        passSeconds(100);
        start(push("a"));
        passSeconds(599);
        assertThat(status()).isEqualTo("FOLLOWED");
        passSeconds(1);
        assertThat(resets.isIdle()).isTrue();
    }

    @Test
    void aConsumerThatHasMissedTheResetJoinsItsGroup() {
        Client late = push("late");
        Client a = push("a");
        load(100);
        start(a);
        commit(a, 120);
        passSeconds(590);

        assertThat(commit(late, 200)).isEqualTo(120);
        assertThat(status()).isEqualTo("WAITING late");
        passSeconds(19);
        assertThat(status()).isEqualTo("WAITING late");
        passSeconds(1);
        assertThat(status()).isEqualTo("FOLLOWED");
        assertThat(pull(late, 200)).isEqualTo(120);
        assertThat(log.lines).singleElement().asString().contains("late at late:5000 has missed", "to offset=120");
    }

    @Test
    void theLastOfTwoConsumersWithOldOffsetsIsAwaited() {
        Client a = push("a");
        Client b = push("b");
        reset(100);
        commit(a, 200);
        passSeconds(1);
        commit(b, 200);
        assertThat(status()).isEqualTo("WAITING b");
        passSeconds(1);
        pull(a, 200);
        assertThat(status()).isEqualTo("WAITING a");
    }

    @Test
    void aConsumerThatReconnectsHasMissedNothing() {
        load(100);
        start(push("a"));
        Client connection = unregistered("a", false);
        assertThat(pull(connection, 132)).isEqualTo(SERVED);
        Client again = new Client(connection.link, "a", Client.Style.PUSH, Client.Language.JAVA);
        assertThat(pull(again, 164)).isEqualTo(SERVED);
        assertThat(commit(again, 140)).isEqualTo(140);
    }

    @Test
    void aConnectionThatPullsAtTheGroupsOffsetHasMissedNothing() {
        load(100);
        Client a = push("a");
        start(a);
        commit(a, 120);
        Client b = lite("b");
        assertThat(pull(b, 120)).isEqualTo(SERVED);
        assertThat(commit(b, 130)).isEqualTo(130);
    }

    @Test
    void requestsOnTheSecondPortCountForTheirConsumer() {
        Client a = push("a");
        Client vip = unregistered("a", true);
        load(100);
        query(vip);
        assertThat(pull(a, 100)).isEqualTo(SERVED);
        assertThat(commit(vip, 110)).isEqualTo(110);
    }

    @Test
    void theConnectionsOfAProxyAreOneClient() {
        load(100);
        query(unregistered("proxy", false));
        assertThat(pull(Sender.ofPull(unregistered("proxy", false), Sender.Pull.STANDALONE, false), 100))
                .isEqualTo(SERVED);
        assertThat(commit(unregistered("proxy", false), 110)).isEqualTo(110);
    }

    @Test
    void aConsumerThatPullsFromASlaveFollowsWithItsQueryAndCommit() {
        Client a = push("a");
        load(100);
        query(a);
        assertThat(commit(a, 100)).isEqualTo(100);
        assertThat(status()).isEqualTo("FOLLOWED");
        assertThat(broker.isResetPending(ROW, 0)).isFalse();
    }

    @Test
    void aQueryBeforeTheHeartbeatDoesNotMakeAnOldCommitNew() {
        Client survivor = unregistered("a", false);
        load(100);
        query(survivor);
        assertThat(commit(survivor, 200)).isEqualTo(100);
    }

    @Test
    void aPullThatTheBrokerMayRejectLeavesTheResetAssigned() {
        load(100);
        assertThat(pull(unregistered("a", false), 200)).isEqualTo(SERVED);
        assertThat(broker.isResetPending(ROW, 0)).isTrue();
    }

    @Test
    void aCommitThatWasInFlightIsRepaired() {
        reset(100);
        broker.commit(ROW, 0, 201);
        assertThat(query(push("a"))).isEqualTo(100);
    }

    @Test
    void anAwaitedCommitIsIgnoredOnlyWhileTheResetWaits() {
        Client a = push("a");
        reset(100);
        assertThat(commit(Sender.ofCommit(a, false, false), 200)).isEqualTo(100);
        start(push("b"));
        assertThat(commit(Sender.ofCommit(a, false, false), 200)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"true, WAITING, true", "false, none, false"})
    void aToolsCommitReplacesAResetUnlessRocketMqIgnoresIt(boolean serverSide, String status, boolean isAssigned) {
        consumers.usesServerSide = serverSide;
        reset(100);
        assertThat(commit(Sender.ofCommit(unregistered("tool", false), false, true), 50))
                .isEqualTo(50);
        assertThat(status()).isEqualTo(status);
        assertThat(broker.isResetPending(ROW, 0)).isEqualTo(isAssigned);
    }

    @Test
    void aPopFollowsTheAssignedReset() {
        reset(100);
        resets.pop(ROW);
        assertThat(status()).isEqualTo("WAITING");
        consumers.unassign(ROW, 0);
        passSeconds(1);
        assertThat(status()).isEqualTo("FOLLOWED");
        assertThat(isHeld()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"-1, 100, FOLLOWED", "200, 200, WAITING", "200, 201, FOLLOWED"})
    void aResetThatIsTakenUnseenIsFollowedOnlyIfNoPullCanHaveTakenIt(long pulled, long stored, String status) {
        pulledTo(pulled);
        reset(100);
        consumers.unassign(ROW, 0);
        broker.commit(ROW, 0, stored);
        passSeconds(1);
        assertThat(status()).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPopGroupFollowsWhoeverHadTheQueueBefore(boolean wasRedirected) {
        Client stuck = push("a");
        reset(900);
        commit(stuck, 200);
        if (wasRedirected) {
            pull(stuck, 232);
        }
        close(stuck);
        resets.pop(ROW);
        consumers.unassign(ROW, 0);
        broker.commit(ROW, 0, 950);

        assertThat(query(unregistered("monitor", false))).isEqualTo(950);
        assertThat(isHeld()).isFalse();
    }

    @Test
    void aLocalProxysPopsMoveTheTableOnceNoCommitCanBeInFlight() {
        reset(100);
        commit(push("a"), 200);
        passSeconds(1);
        consumers.unassign(ROW, 0);
        broker.commit(ROW, 0, 132);
        passSeconds(1);

        assertThat(stored()).isEqualTo(132);
        assertThat(status()).isEqualTo("FOLLOWED");
    }

    @Test
    void aWaitingResetForgetsTheConnectionsOfAMonitor() {
        reset(100);
        Client first = unregistered("monitor", false);
        query(first);
        close(first);
        WeakReference<Client.Link> link = new WeakReference<>(first.link);
        first = null;
        passSeconds(600);
        System.gc();

        assertThat(link.get()).isNull();
        assertThat(status()).isEqualTo("WAITING");
    }

    @Test
    void aCancellationLeavesTheOffsetThatHasReplacedTheReset() {
        reset(100);
        broker.commit(ROW, 0, 50);
        resets.cancel(ROW);

        assertThat(stored()).isEqualTo(50);
    }

    @Test
    void aStaticTopicsResetIsLeftToRocketMq() {
        consumers.isStatic = true;
        reset(100);
        assertThat(pull(push("a"), 200)).isEqualTo(SERVED);
        assertThat(status()).isEqualTo("WAITING");
        consumers.unassign(ROW, 0);
        passSeconds(1);
        assertThat(status()).isEqualTo("FOLLOWED");
    }

    @Test
    void aDeletedGroupTakesItsResetWithIt() {
        reset(100);
        broker.remove(ROW);
        assertThat(pull(push("a"), 0)).isEqualTo(SERVED);
        assertThat(broker.isResetPending(ROW, 0)).isFalse();
        assertThat(resets.isIdle()).isTrue();
    }

    @Test
    void aSecondLoadKeepsAWaitingResetAndReplacesAnother() {
        List<Map<Integer, Long>> announced = new ArrayList<>();
        resets.onReset((row, targets) -> announced.add(targets));
        load(100);
        load(100);
        load(150);
        assertThat(announced).containsExactly(Map.of(0, 100L), Map.of(0, 150L));
        assertThat(stored()).isEqualTo(150);
    }

    @Test
    void eachKindOfCancellationRemovesItsResets() {
        for (Runnable cancel : List.<Runnable>of(() -> resets.cancel(ROW), resets::cancelAll, resets::cancelHeld)) {
            reset(100);
            cancel.run();
            assertThat(status()).isEqualTo("none");
            assertThat(broker.isResetPending(ROW, 0)).isFalse();
        }
        resetByTool(100);
        resets.cancelHeld();
        assertThat(status()).isEqualTo("WAITING");
        resets.cancelAll();
        assertThat(broker.isResetPending(ROW, 0)).isTrue();
    }
}
