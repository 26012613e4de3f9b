package io.tidemark.broker.sync.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Resets of clients that keep offsets of their own: lite pull consumers, applications that seek, and consumers that ignore a reset. */
class OwnOffsetsTest extends ResetFixture {
    private Client job() {
        return connect("job", Client.Style.ASSIGNING, Client.Language.JAVA);
    }

    /** Returns a lite pull consumer that was reset from 200 to 100, and has fetched up to 228 again. */
    private Client prefetched() {
        Client a = lite("a");
        reset(100);
        assertThat(pull(a, 200)).isEqualTo(100);
        for (long offset = 100; offset < 200; offset += 32) {
            assertThat(pull(a, offset)).isEqualTo(SERVED);
        }
        return a;
    }

    @Test
    void aLitePullConsumersOldCommitIsDroppedUntilItCommitsAnother() {
        Client a = prefetched();
        assertThat(commit(a, 200)).isEqualTo(100);
        assertThat(commit(a, 150)).isEqualTo(150);
        assertThat(commit(a, 200)).isEqualTo(200);
    }

    @Test
    void aReplayIsStoredAtOnceAlsoIfRocketMqHasRedirectedTheLongPoll() {
        Client a = lite("a");
        reset(100);
        assertThat(pull(a, 100)).isEqualTo(100);
        pull(a, 100);

        assertThat(commit(a, 110)).isEqualTo(110);
    }

    @Test
    void theEndOfAQuickReplayIsStoredAfterTwentySeconds() {
        Client a = prefetched();
        passSeconds(5);
        commit(a, 200);
        passSeconds(14);
        assertThat(commit(a, 200)).isEqualTo(100);
        passSeconds(1);
        assertThat(commit(a, 200)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"99, 100", "100, 100", "199, 199", "201, 201"})
    void aCommitThatCannotBeOldIsStoredAtOnce(long offset, long stored) {
        assertThat(commit(prefetched(), offset)).isEqualTo(stored);
    }

    @Test
    void anAwaitedCommitOfALitePullConsumerIsStored() {
        assertThat(commit(Sender.ofCommit(prefetched(), false, false), 200)).isEqualTo(200);
    }

    @Test
    void anOldCommitIsNotStoredBeforeTheReplayWasFetched() {
        Client a = lite("a");
        reset(100);
        pull(a, 200);
        pull(a, 100);
        assertThat(isHeld()).isTrue();
        commit(a, 200);
        passSeconds(60);
        assertThat(commit(a, 200)).isEqualTo(100);

        // A filter lets one pull pass more messages than it asks for.
        pulledTo(200);
        assertThat(commit(a, 200)).isEqualTo(200);
        assertThat(isHeld()).isFalse();
    }

    @Test
    void aSkipOfAnIdleLitePullConsumerIsHeldForTwentySecondsAndOutlastsItsOldCommits() {
        Client a = lite("a");
        reset(1_000);
        pull(a, 200);
        pull(a, 1_000);

        for (int seconds = 0; seconds < 3_600; seconds += 5) {
            assertThat(commit(a, 200)).isEqualTo(1_000);
            assertThat(isHeld()).isEqualTo(seconds < 20);
            assertThat(status()).isEqualTo(seconds < 20 ? "DRAINING" : "FOLLOWED");
            passSeconds(5);
        }
        assertThat(commit(a, 1_001)).isEqualTo(1_001);
    }

    @Test
    void aCommitBeforeLaterMessagesIsDoubtedForTwentySecondsToo() {
        Client a = prefetched();
        pull(a, 210);
        assertThat(isHeld()).isFalse();
        assertThat(commit(a, 200)).isEqualTo(100);
        assertThat(status()).isEqualTo("UNMOVED a");
        passSeconds(20);
        assertThat(commit(a, 200)).isEqualTo(200);
    }

    @Test
    void aJobThatNeverCommitsReleasesTheHoldWithItsPulls() {
        load(100);
        Client job = job();
        pull(job, 100);
        assertThat(isHeld()).isTrue();
        pull(job, 132);
        assertThat(isHeld()).isFalse();
    }

    @Test
    void aSeekBehindTheTargetMakesLaterCommitsCount() {
        Client a = prefetched();
        pull(a, 50);
        assertThat(commit(a, 60)).isEqualTo(60);
    }

    @Test
    void aSecondResetKnowsTheOffsetsFromBeforeTheFirst() {
        Client a = lite("a");
        reset(100);
        pull(a, 200);
        pull(a, 100);
        reset(120);
        pull(a, 132);
        pull(a, 120);
        assertThat(commit(a, 200)).isEqualTo(120);
    }

    @Test
    void aSeekAfterALoadIsNotOverriddenAndLosesTheReset() {
        load(200);
        Client a = lite("a");
        assertThat(pull(Sender.ofPull(a, Sender.Pull.LITE, true), 150)).isEqualTo(SERVED);
        assertThat(commit(a, 160)).isEqualTo(160);

        assertThat(status()).isEqualTo("LOST a");
        assertThat(isHeld()).isFalse();
        assertThat(log.lines).singleElement().asString().contains("has ignored the reset", "offset=160");
        assertThat(Objects.requireNonNull(history.next()).command.reason)
                .startsWith("reset lost")
                .endsWith("(reset=lost)");
        passSeconds(3_599);
        assertThat(status()).isEqualTo("LOST a");
        passSeconds(1);
        assertThat(status()).isEqualTo("none");
    }

    @Test
    void aLitePullIsNotRedirectedBeforeItsHeartbeat() {
        load(100);
        assertThat(pull(Sender.ofPull(unregistered("job", false), Sender.Pull.LITE, false), 200))
                .isEqualTo(SERVED);
        assertThat(broker.isResetPending(ROW, 0)).isFalse();
    }

    @Test
    void aJobThatSeeksToTheTargetFollows() {
        load(100);
        Client job = job();
        pull(job, 100);
        assertThat(status()).isEqualTo("DRAINING");
        pull(job, 132);
        assertThat(status()).isEqualTo("FOLLOWED");
        assertThat(commit(job, 120)).isEqualTo(120);
    }

    @Test
    void aJobThatPassesTheTargetOnItsWayDoesNotFollow() {
        load(232);
        Client job = job();
        pull(job, 200);
        pull(job, 232);
        assertThat(status()).isEqualTo("WAITING job");
    }

    @Test
    void aJobIsRedirectedOnceWhereAStockBrokerWouldDoSo() {
        Client job = job();
        reset(100);
        assertThat(commit(job, 200)).isEqualTo(100);
        assertThat(pull(job, 200)).isEqualTo(100);
        assertThat(pull(job, 200)).isEqualTo(SERVED);
        assertThat(commit(job, 210)).isEqualTo(210);
        assertThat(status()).isEqualTo("LOST job");
    }

    @Test
    void aJobsCommitAfterAnotherConsumerHasFollowedLosesNothing() {
        load(100);
        start(push("a"));
        assertThat(commit(job(), 150)).isEqualTo(150);
        assertThat(status()).isEqualTo("FOLLOWED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerThatGoesOnAfterItsGracePeriodLosesTheReset(boolean pulls) {
        Client a = push("a");
        reset(100);
        pull(a, 200);
        commit(a, 200);
        passSeconds(44);
        pull(a, 200);
        assertThat(commit(a, 201)).isEqualTo(100);
        passSeconds(1);
        if (pulls) {
            pull(a, 232);
        }
        assertThat(commit(a, pulls ? 201 : 202)).isEqualTo(pulls ? 201 : 202);
        assertThat(status()).isEqualTo("LOST a");
    }

    @Test
    void aLaterSignOfFollowingWithdrawsALoss() {
        load(100);
        Client job = job();
        pull(job, 200);
        commit(job, 210);
        pull(push("other"), 100);
        assertThat(status()).isEqualTo("LOST job");

        pull(job, 100);
        assertThat(status()).doesNotStartWith("LOST");
        assertThat(log.lines).last().asString().contains("after all");
    }

    @ParameterizedTest
    @CsvSource({
        "PUSH, PLAIN, true, FOLLOWER",
        "PUSH, MANUAL, false, FOLLOWER",
        "PULL, LITE, false, FOLLOWER",
        "PULL, LITE, true, CHOOSER",
        "PULL, MANUAL, false, CHOOSER",
        "UNKNOWN, STANDALONE, true, FOLLOWER",
        "ASSIGNING, LITE, false, CHOOSER",
        "BROADCASTING, PLAIN, false, CHOOSER"
    })
    void aPullIsClassifiedByItsFormAndItsClient(
            Client.Style style, Sender.Pull form, boolean wasLookedUp, Sender.Kind kind) {
        Sender sender = Sender.ofPull(connect("a", style, Client.Language.JAVA), form, wasLookedUp);
        assertThat(sender.kind).isEqualTo(kind);
        assertThat(sender.isStandalone()).isEqualTo(form == Sender.Pull.MANUAL || form == Sender.Pull.STANDALONE);
    }

    @Test
    void aConnectionWithoutAHeartbeatIsAToolOnlyDuringACommand() {
        Client client = unregistered("a", false);
        assertThat(Sender.ofQuery(client).kind).isEqualTo(Sender.Kind.BYSTANDER);
        assertThat(Sender.ofCommit(client, false, true).kind).isEqualTo(Sender.Kind.TOOL);
        assertThat(Sender.ofCommit(client, false, false).kind).isEqualTo(Sender.Kind.CHOOSER);
        assertThat(Sender.ofCommit(client, true, true).kind).isEqualTo(Sender.Kind.FOLLOWER);
        assertThat(Sender.ofCommit(push("b"), false, true).kind).isEqualTo(Sender.Kind.FOLLOWER);
    }
}
