package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitPaceTest {
    private static final String ROW = "orders@billing";

    private long pulled;
    private long committed;
    private long nowMillis;
    private final CommitPace pace = new CommitPace((row, queueId) -> pulled);

    @BeforeEach
    void follow() {
        pace.follow(Set.of(ROW));
        pass(1);
    }

    private void pass(int samples) {
        for (int i = 0; i < samples; i++) {
            nowMillis += 500;
            pace.sample(Map.of(ROW, Map.of(0, committed)), nowMillis);
        }
    }

    /** Each round pulls 100 messages, commits them some samples later, and is then idle. */
    private void consume(int rounds, int samplesUntilCommit, int idleSamples) {
        for (int i = 0; i < rounds; i++) {
            pulled += 100;
            pass(samplesUntilCommit);
            committed = pulled;
            pass(1 + idleSamples);
        }
    }

    @Test
    void aTimerIsLateWhetherTheGroupIsBusyOrNot() {
        consume(10, 9, 0);
        assertThat(pace.isPrompt()).isFalse();
        consume(10, 4, 100);
        assertThat(pace.isPrompt()).isFalse();
    }

    @Test
    void aCommitAfterEachPollIsPromptEvenWithRareMessages() {
        consume(4, 0, 100);
        assertThat(pace.isPrompt()).as("a timer can be lucky").isFalse();
        consume(1, 1, 100);
        assertThat(pace.isPrompt()).isTrue();
    }

    @Test
    void aPromptGroupMayFetchAheadOfItsCommits() {
        pulled = 1_000;
        for (int i = 0; i < 5; i++) {
            committed += 10;
            pass(1);
        }
        assertThat(pace.isPrompt()).isTrue();
    }

    @Test
    void oneLateCommitEndsPromptness() {
        consume(5, 0, 0);
        consume(1, 9, 0);
        assertThat(pace.isPrompt()).isFalse();
    }

    @Test
    void aDelayedSampleProvesNothing() {
        consume(4, 0, 0);
        nowMillis += 5_000;
        consume(1, 0, 0);
        assertThat(pace.isPrompt()).isFalse();
        consume(1, 0, 0);
        assertThat(pace.isPrompt()).isTrue();
    }

    @Test
    void countsWhatIsFetchedButNotCommitted() {
        pulled = 550;
        assertThat(pace.uncommitted()).isEqualTo(550);
        committed = 600;
        pass(1);
        assertThat(pace.uncommitted()).isZero();
        assertThat(pace.hasPositions()).isTrue();
        pace.sample(Map.of(), nowMillis);
        assertThat(pace.hasPositions()).isFalse();
    }
}
