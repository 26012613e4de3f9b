package io.tidemark.broker.sync.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.wire.ResetSign;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a broker says that it has seen of a reset. */
class SignsTest extends ResetFixture {
    private void seek(Client job, long offset) {
        pull(Sender.ofPull(job, Sender.Pull.SEEK, true), offset);
    }

    @Test
    void aWaitingResetNamesWhatItsConsumerHasNotDone() {
        Client a = push("a");
        reset(900);
        assertThat(sign()).isEqualTo(ResetSign.NO_CONSUMER);
        commit(a, 200);
        assertThat(sign()).isEqualTo(ResetSign.NOT_PULLING);
        pull(a, 232);
        assertThat(sign()).isEqualTo(ResetSign.NOT_CONTINUED);
    }

    @Test
    void aJavaConsumerPausesOnlyUntilItHasHandledItsRequest() {
        consumers.usesServerSide = false;
        Client a = push("a");
        reset(900);
        commit(a, 200);
        assertThat(sign()).isEqualTo(ResetSign.PAUSING);
        commit(a, 900);
        assertThat(sign()).isEqualTo(ResetSign.NOT_CONTINUED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSeekAfterTheFirstPullIsTheApplicationsChoice(boolean observes) {
        if (observes) {
            observe();
        }
        Client job = connect("job", Client.Style.ASSIGNING, Client.Language.JAVA);
        resetByTool(20);
        consumers.unassign(ROW, 0);
        start(job);
        seek(job, 80);
        assertThat(commit(job, 80)).isEqualTo(80);
        assertThat(sign()).isEqualTo(ResetSign.SOUGHT);

        seek(job, 20);
        assertThat(sign()).isEqualTo(ResetSign.CONTINUED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneInstanceOfABroadcastingGroupDoesNotSpeakForTheOthers(boolean observes) {
        if (observes) {
            observe();
        }
        resetByTool(20);
        consumers.unassign(ROW, 0);
        start(connect("a", Client.Style.BROADCASTING, Client.Language.JAVA));

        assertThat(sign()).isEqualTo(ResetSign.ONE_INSTANCE);
    }

    @Test
    void aLitePullConsumerThatKeepsItsOldOffsetMayNotHaveBegunTheReplay() {
        Client blocked = lite("blocked");
        reset(100);
        pull(blocked, 200);
        pull(blocked, 100);
        pulledTo(200);
        commit(blocked, 200);
        passSeconds(20);

        assertThat(commit(blocked, 200)).isEqualTo(200);
        assertThat(sign()).isEqualTo(ResetSign.OLD_OFFSET);
    }

    @ParameterizedTest
    @CsvSource({"200, CONTINUED", "210, CONTINUED_WITH_CACHE"})
    void aSkipDoesNotEmptyALitePullConsumersCache(long fetchedTo, ResetSign expected) {
        Client consumer = lite("a");
        pulledTo(fetchedTo);
        reset(210);
        pull(consumer, fetchedTo);
        pull(consumer, 210);

        assertThat(commit(consumer, 211)).isEqualTo(211);
        assertThat(sign()).isEqualTo(expected);
    }

    @Test
    void aSeekAfterTheReplayIsNoLongerAboutTheReset() {
        Client job = lite("job");
        reset(100);
        start(job);
        commit(job, 200);
        seek(job, 500);

        assertThat(sign()).isEqualTo(ResetSign.CONTINUED);
    }

    @ParameterizedTest
    @CsvSource({"200, CONTINUED_AFTER_LOAD", "400, UNSEEN", "450, CONTINUED_AFTER_LOAD"})
    void aBrokerThatWasAwayCannotTellHowAConsumerCameToTheTarget(long own, ResetSign expected) {
        Client a = push("a");
        load(400);
        pull(a, own);
        start(a);
        commit(a, 410);

        assertThat(sign()).isEqualTo(expected);
        assertThat(isHeld()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, PASSED", "false, UNSEEN"})
    void aConsumerThatPassesASkipByItselfMovesTheOffsetAndIsNotSentBack(boolean pullsBefore, ResetSign expected) {
        consumers.usesServerSide = false;
        Client a = push("a");
        reset(220);
        commit(a, 200);
        pull(a, pullsBefore ? 200 : 232);
        assertThat(commit(a, 230)).isEqualTo(220);
        passSeconds(20);
        assertThat(commit(a, 231)).isEqualTo(231);
        assertThat(isHeld()).isFalse();

        assertThat(commit(a, 220)).isEqualTo(231);
        start(a);
        assertThat(sign()).isEqualTo(expected);
    }

    @Test
    void aConsumerThatWasSentARequestFollowsFromASlave() {
        consumers.usesServerSide = false;
        Client a = push("a");
        reset(100);
        commit(a, 100);
        query(a);

        assertThat(commit(a, 120)).isEqualTo(120);
        assertThat(sign()).isEqualTo(ResetSign.CONTINUED);
    }
}
