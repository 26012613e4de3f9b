package io.tidemark.broker.sync.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Resets on a broker without {@code useServerSideResetOffset}, which sends request 220, and the resets of admin tools. */
class ResetRequestsTest extends ResetFixture {
    ResetRequestsTest() {
        consumers.usesServerSide = false;
    }

    @Test
    void aRunningPushConsumerIsSentAResetAtOnceAndOnlyOnce() {
        Client a = push("a");
        lite("b");
        close(push("gone"));
        reset(100);
        commit(a, 200);
        passSeconds(60);
        reset(120);
        assertThat(consumers.sent).containsExactly("a {0=100}");
    }

    @Test
    void aLongPollIsEndedAtOnceAndThreeSecondsAfterEachOldPull() {
        Client a = push("a");
        reset(100);
        passSeconds(2);
        assertThat(consumers.wakeUps).hasValue(1);
        passSeconds(1);
        assertThat(consumers.wakeUps).hasValue(2);

        assertThat(pull(a, 200)).isEqualTo(SERVED);
        passSeconds(2);
        assertThat(consumers.wakeUps).hasValue(2);
        passSeconds(1);
        passSeconds(10);
        assertThat(consumers.wakeUps).hasValue(3);
    }

    @Test
    void aLoadSendsNothingToAConsumerThatRebalances() {
        Client a = push("a");
        load(100);
        commit(unregistered("a", false), 200);
        passSeconds(60);
        commit(a, 200);
        query(a);
        passSeconds(60);
        assertThat(consumers.sent).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStuckConsumerIsSentItsOwnQueuesInOneRequest(boolean usesSecondPort) {
        Client a = push("a");
        push("b");
        Client committer = usesSecondPort ? unregistered("a", true) : a;
        resets.load(ROW, Map.of(0, 100L, 1, 101L, 2, 102L));
        passSeconds(30);
        commit(committer, 200);
        passSeconds(5);
        resets.commit(Sender.ofCommit(committer, true, false), ROW, 1, 200);
        assertThat(consumers.sent).isEmpty();
        passSeconds(1);
        passSeconds(60);
        assertThat(consumers.sent).containsExactly("a {0=100, 1=101}");
    }

    @ParameterizedTest
    @CsvSource({"JAVA, 600", "CPP, 600", "OTHER, 45"})
    void theJavaAndCppClientsHaveTimeForTheirPauses(Client.Language language, int seconds) {
        Client a = connect("a", Client.Style.PUSH, language);
        reset(100);
        commit(a, 200);
        passSeconds(seconds - 1);
        assertThat(commit(a, 201)).isEqualTo(100);
        passSeconds(1);
        assertThat(commit(a, 202)).isEqualTo(202);
        assertThat(status()).isEqualTo("LOST a");
    }

    @ParameterizedTest
    @CsvSource({"JAVA, WAITING a", "OTHER, DRAINING"})
    void onlyAClientThatDoesNotQueryFollowsWithAPull(Client.Language language, String status) {
        Client a = connect("a", Client.Style.PUSH, language);
        reset(100);
        pull(a, 100);
        assertThat(status()).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestThatIsHandledLateUndoesNothing(boolean isResetAgain) {
        Client a = push("a");
        reset(100);
        start(a);
        commit(a, 110);
        if (isResetAgain) {
            reset(500);
            start(a);
        }
        commit(a, 510);

        assertThat(commit(a, 100)).isEqualTo(510);
        assertThat(start(a)).isEqualTo(510);
        assertThat(commit(a, 100)).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({"false, 200", "true, 200", "true, 206"})
    void aConsumerWhoseOldLongPollHasRaisedItsOffsetIsSentBack(boolean isInPull, long reached) {
        Client a = push("a");
        pulledTo(reached);
        reset(100);
        if (reached < 205) {
            pull(a, 205);
        }
        commit(a, 100);
        start(a);
        passSeconds(3);
        consumers.wakeUps.set(0);
        if (isInPull) {
            pull(a, 196);
        }
        Sender sender = isInPull ? Sender.ofPull(a, Sender.Pull.PLAIN, false) : Sender.ofCommit(a, true, false);

        assertThat(commit(sender, 205)).isEqualTo(100);
        assertThat(status()).isEqualTo("WAITING a");
        passSeconds(1);
        assertThat(consumers.wakeUps).hasValue(1);
        assertThat(pull(a, 205)).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({"132, 198", "132, 201", "200, 200"})
    void aCommitThatNoOldLongPollExplainsIsStored(long served, long offset) {
        Client a = push("a");
        reset(100);
        commit(a, 100);
        start(a);
        pulledTo(served);
        assertThat(commit(a, offset)).isEqualTo(offset);
    }

    @Test
    void aToolsSecondRequestTakesEffectAsOnStock() {
        Client a = push("a");
        resetByTool(150);
        resetByTool(190);
        commit(a, 150);
        start(a);
        assertThat(commit(a, 200)).isEqualTo(200);
        assertThat(commit(a, 190)).isEqualTo(190);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerThatReconnectsDuringItsPausesIsNotToldAgain(boolean queries) {
        Client first = push("a");
        reset(100);
        consumers.registered.remove(first);
        Client connection = unregistered("a", false);
        commit(connection, 200);
        if (queries) {
            start(connection);
        }
        Client a = new Client(connection.link, "a", Client.Style.PUSH, Client.Language.JAVA);
        consumers.registered.add(a);
        assertThat(commit(a, 120)).isEqualTo(queries ? 120 : 100);
        passSeconds(10);

        assertThat(consumers.sent).hasSize(1);
        assertThat(commit(a, 100)).isEqualTo(queries ? 120 : 100);
    }

    @Test
    void aConsumerThatStopsAtAnEarlierTargetRepeatsItsCommit() {
        Client a = push("a");
        reset(300);
        reset(100);
        start(a);
        pulledTo(300);
        assertThat(commit(a, 300)).isEqualTo(100);
        assertThat(commit(a, 300)).isEqualTo(300);
    }

    @Test
    void aToolsResetMovesTheTableAndIsNotSentAgain() {
        Client a = push("a");
        resetByTool(100);
        assertThat(stored()).isEqualTo(100);
        assertThat(isHeld()).isFalse();
        assertThat(broker.isResetPending(ROW, 0)).isTrue();
        assertThat(consumers.wakeUps).hasValue(1);

        assertThat(pull(a, 200)).isEqualTo(SERVED);
        assertThat(pull(lite("b"), 200)).isEqualTo(100);
        assertThat(consumers.sent).isEmpty();
        assertThat(resets.carriedOutBy(ROW, 0, 200, 100)).isNull();
    }

    @Test
    void anObserverChangesNothingAndNamesTheToolOfTheConsumersCommit() {
        observe();
        Client a = push("a");
        resetByTool(100);
        assertThat(pull(a, 200)).isEqualTo(SERVED);
        assertThat(commit(a, 205)).isEqualTo(205);
        assertThat(resets.carriedOutBy(ROW, 0, 200, 205)).isNull();

        assertThat(commit(a, 100)).isEqualTo(100);
        assertThat(resets.carriedOutBy(ROW, 0, 205, 100)).isSameAs(TOOL);
        assertThat(resets.carriedOutBy(ROW, 0, 205, 100)).isNull();
        start(a);
        passSeconds(10);
        assertThat(status()).isEqualTo("UNMOVED a");
        assertThat(consumers.wakeUps).hasValue(0);
        assertThat(consumers.assigned).isEmpty();
    }

    @Test
    void anObserverNamesTheToolOfALitePullConsumersFirstCommitOfItsReplay() {
        consumers.usesServerSide = true;
        observe();
        resetByTool(100);

        assertThat(resets.carriedOutBy(ROW, 0, 100, 200)).isNull();
        assertThat(resets.carriedOutBy(ROW, 0, 200, 130)).isSameAs(TOOL);
        assertThat(resets.carriedOutBy(ROW, 0, 200, 130)).isNull();
    }

    @Test
    void anObserverReportsAConsumerThatStartsAtTheOldOffset() {
        observe();
        lite("a");
        resetByTool(100);
        assertThat(resets.carriedOutBy(ROW, 0, 200, 100)).isNull();
        Client b = lite("b");
        assertThat(start(b)).isEqualTo(200);
        commit(b, 210);
        assertThat(status()).isEqualTo("LOST b");
    }

    @ParameterizedTest
    @CsvSource({"200, 44, 900", "199, 44, 199", "950, 44, 950", "200, 45, 200"})
    void anObserverDoesNotTakeTheLastCommitBeforeASkipForARewind(long committed, int seconds, long read) {
        consumers.usesServerSide = true;
        observe();
        resetByTool(900);
        passSeconds(seconds);
        assertThat(resets.read(ROW, Map.of(0, committed))).containsExactly(Map.entry(0, read));
    }

    @Test
    void anObserverSeesAServerSideResetBeingFollowed() {
        consumers.usesServerSide = true;
        observe();
        Client a = lite("a");
        resetByTool(100);
        assertThat(pull(a, 200)).isEqualTo(SERVED);
        assertThat(broker.isResetPending(ROW, 0)).isTrue();
        consumers.unassign(ROW, 0);
        pull(a, 100);
        assertThat(status()).isEqualTo("UNMOVED a");
        assertThat(resets.carriedOutBy(ROW, 0, 50, 100)).isNull();
    }
}
