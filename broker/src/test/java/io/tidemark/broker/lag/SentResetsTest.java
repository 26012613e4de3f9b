package io.tidemark.broker.lag;

import static io.tidemark.broker.lag.SentResets.Commit.DROP;
import static io.tidemark.broker.lag.SentResets.Commit.LOSES_RESET;
import static io.tidemark.broker.lag.SentResets.Commit.STORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.lag.SentResets.Commit;
import io.tidemark.broker.lag.SentResets.Delivery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer at offset 300 whose queue is reset. */
class SentResetsTest {
    private static final String ROW = "orders@billing";

    private final Map<Integer, Long> offsets = new HashMap<>(Map.of(0, 300L));
    private long seconds;
    private SentResets resets = create(true);

    private SentResets create(boolean dropsCommits) {
        return new SentResets(() -> Map.of(ROW, offsets), dropsCommits, () -> seconds * 1_000_000_000);
    }

    private void reset(long to, Delivery delivery) {
        if (delivery != Delivery.ONLY_SENT) {
            offsets.put(0, to);
        }
        resets.add(ROW, Map.of(0, 300L), Map.of(0, to), delivery, () -> {});
    }

    private Commit commit(long offset) {
        Commit decision = resets.commit(ROW, 0, offset, true, false);
        if (decision != DROP) {
            offsets.put(0, offset);
        }
        return decision;
    }

    private Commit pull(long offset) {
        resets.pulled(ROW, 0, offset, 32);
        return commit(offset);
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 500})
    void theOldOffsetIsDroppedUntilTheConsumerCommitsTheNewOne(long target) {
        reset(target, Delivery.WITH_NEXT_PULL);

        assertThat(List.of(pull(300), commit(300), commit(target), commit(300)))
                .containsExactly(DROP, DROP, STORE, STORE);
        assertThat(resets.isEmpty()).isTrue();
    }

    @Test
    void aResetOutlastsAConsumerThatDiesBeforeItContinues() {
        reset(100, Delivery.WITH_NEXT_PULL);
        pull(300);
        seconds += 7;
        commit(300);
        seconds += 86_400;

        assertThat(resets.lost()).isEmpty();
        assertThat(offsets).containsEntry(0, 100L);
        assertThat(List.of(pull(100), commit(132))).containsOnly(STORE);
    }

    @Test
    void aServerSideResetIsNotLostWhileNoPullHasTakenIt() {
        reset(100, Delivery.WITH_NEXT_PULL);
        seconds += 3_600;

        assertThat(commit(300)).isEqualTo(DROP);
    }

    @ParameterizedTest
    @EnumSource(Delivery.class)
    void aConsumerThatContinuesFromItsOwnOffsetLosesTheResetOnce(Delivery delivery) {
        reset(100, delivery);
        assertThat(pull(300)).isEqualTo(delivery == Delivery.ONLY_SENT ? STORE : DROP);
        seconds += 45;

        assertThat(List.of(pull(340), pull(350))).containsExactly(LOSES_RESET, STORE);
        assertThat(resets.lost()).isEqualTo(Map.of(ROW, Set.of(0)));
        reset(100, delivery);
        assertThat(resets.lost()).isEmpty();
    }

    @Test
    void theCppClientHasThreeMinutes() {
        reset(100, Delivery.SENT);
        seconds += 179;

        assertThat(resets.commit(ROW, 0, 300, true, true)).isEqualTo(DROP);
    }

    @Test
    void aPullConsumerRepeatsItsOldCommitUntilItHasReplayedThatFar() {
        reset(100, Delivery.WITH_NEXT_PULL);
        resets.pulled(ROW, 0, 300, 32);
        resets.pulled(ROW, 0, 100, 32);
        seconds += 60;
        assertThat(commit(300)).isEqualTo(DROP);

        resets.pulled(ROW, 0, 300, 32);
        assertThat(commit(300)).isEqualTo(STORE);
    }

    @Test
    void aSkipToTheEndStaysUntilAPullConsumerCommitsALaterMessage() {
        reset(500, Delivery.WITH_NEXT_PULL);
        resets.pulled(ROW, 0, 500, 32);
        seconds += 3_600;

        assertThat(List.of(commit(300), commit(501))).containsExactly(DROP, STORE);
    }

    @Test
    void anotherChangeOfTheOffsetEndsTheReset() {
        reset(100, Delivery.SENT);
        offsets.put(0, 200L);
        seconds += 60;

        assertThat(commit(210)).isEqualTo(STORE);
        assertThat(resets.isEmpty()).isTrue();
    }

    @Test
    void neitherAnAwaitedCommitNorOneOnAnObserverIsDropped() {
        reset(100, Delivery.SENT);
        assertThat(resets.commit(ROW, 0, 300, false, false)).isEqualTo(STORE);

        resets = create(false);
        reset(100, Delivery.SENT);
        assertThat(commit(300)).isEqualTo(STORE);
    }

    @Test
    void theOnlyCommitOfAConsumerThatReplaysAtOnceIsStored() {
        reset(100, Delivery.WITH_NEXT_PULL);
        resets.pulled(ROW, 0, 100, 32);
        resets.pulled(ROW, 0, 270, 32);

        assertThat(commit(300)).isEqualTo(STORE);
    }

    @Test
    void aFilteredPullCanReplayMoreMessagesThanItAsksFor() {
        reset(100, Delivery.WITH_NEXT_PULL);
        resets.pulled(ROW, 0, 300, 32);
        resets.pulled(ROW, 0, 100, 32);
        resets.served(ROW, 0, 300);

        assertThat(commit(300)).isEqualTo(STORE);
    }

    @ParameterizedTest
    @EnumSource(Delivery.class)
    void aConsumerThatStartsAtTheNewOffsetEndsTheReset(Delivery delivery) {
        reset(100, delivery);
        resets.queried(ROW, 0);
        resets.pulled(ROW, 0, 100, 32);

        assertThat(resets.isEmpty()).isTrue();
    }

    @Test
    void aPullThatFindsTheNewOffsetWaitsUntilTheResetIsComplete() throws InterruptedException {
        Thread consumer = new Thread(() -> resets.pulled(ROW, 0, 100, 32));

        resets.add(ROW, Map.of(0, 300L), Map.of(0, 100L), Delivery.WITH_NEXT_PULL, () -> {
            offsets.put(0, 100L);
            consumer.start();
            await().until(() -> consumer.getState() == Thread.State.BLOCKED);
        });
        consumer.join();

        assertThat(commit(132)).isEqualTo(STORE);
    }
}
