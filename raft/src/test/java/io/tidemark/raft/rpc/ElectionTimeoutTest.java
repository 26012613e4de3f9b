package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ElectionTimeoutTest {
    private static final long MILLIS = 1_000_000;

    private long now;
    private long term = 1;
    private boolean open = true;
    private final ElectionTimeout timeout = new ElectionTimeout(() -> now);

    @BeforeEach
    void atALargeSite() {
        timeout.watchGroup("own");
        timeout.watchSite(() -> true);
    }

    @Test
    void aHigherTermOfAnotherClusterIsIgnored() {
        timeout.leaderSent("other", 99, () -> true);

        assertThat(afterSilences(30, 250, 30, 200)).isEqualTo(800);
    }

    @Test
    void aFollowerAtASmallSiteWaitsLongerOnlyIfTheSlownessLasts() {
        timeout.watchSite(() -> false);

        assertThat(afterSilences(30, 250, 200, 200, 200, 200, 200)).isEqualTo(300);
        assertThat(afterSilences(200, 200, 200)).isEqualTo(800);
    }

    @Test
    void shortSilencesASinglePauseOrADeadLeaderChangesNothing() {
        assertThat(afterSilences(30, 30, 900, 30, 150, 150)).isEqualTo(300);

        now += 1_000 * MILLIS;
        assertThat(timeout.millis(300)).isEqualTo(300);
    }

    @Test
    void repeatedSilencesLengthenItUpToALimitAndForAWhile() {
        assertThat(afterSilences(30, 250, 30, 200)).isEqualTo(800);
        assertThat(afterSilences(60_000, 900, 900)).isEqualTo(1_500);
        assertThat(afterSilences(IntStream.generate(() -> 30).limit(1_300).toArray()))
                .isEqualTo(300);
    }

    @Test
    void aLeaderWhoseConnectionHasClosedGetsNoExtraTime() {
        afterSilences(30, 250, 250);
        open = false;

        assertThat(timeout.millis(300)).isEqualTo(300);
    }

    @Test
    void electionsAreNoSilences() {
        for (; term < 5; term++) {
            assertThat(afterSilences(500, 30)).isEqualTo(300);
        }
    }

    @Test
    void aLeaderCountsFromTheSendingAndEachPauseOnce() {
        timeout.watchSite(() -> false);
        respond(0, 1);
        respond(10, 260);
        respond(20, 261);
        respond(270, 271);
        assertThat(timeout.millis(300)).isEqualTo(300);

        respond(300, 470);
        assertThat(timeout.millis(300)).isEqualTo(800);
    }

    private void respond(long sentMillis, long nowMillis) {
        now = nowMillis * MILLIS;
        timeout.followerResponded(term, sentMillis * MILLIS);
    }

    private int afterSilences(int... millis) {
        for (int silence : millis) {
            now += silence * MILLIS;
            timeout.leaderSent("own", term, () -> open);
        }
        return timeout.millis(300);
    }
}
