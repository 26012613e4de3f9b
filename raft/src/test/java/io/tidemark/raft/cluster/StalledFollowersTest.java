package io.tidemark.raft.cluster;

import static io.tidemark.raft.cluster.StalledFollowers.CHECKS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.raft.cluster.StalledFollowers.Lagging;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.util.List;
import org.junit.jupiter.api.Test;

class StalledFollowersTest {

    private List<Lagging> lagging = List.of();
    private final Troubles troubles = new Troubles();
    private final StalledFollowers watch = new StalledFollowers(() -> lagging, troubles);

    @Test
    void onlyAFollowerThatDoesNotAdvanceIsReported() {
        for (int second = 0; second <= CHECKS_MAX; second++) {
            assertThat(watch.count()).isZero();
            check(1, new Lagging("n2", second), new Lagging("n3", 7));
        }
        assertThat(watch.count()).isEqualTo(1);
        assertThat(troubles.lines())
                .containsExactly(
                        troubles.line(new Trouble.FollowersStalled(List.of("n3"), StalledFollowers.CHECKS_MAX)));
    }

    @Test
    void progressClearsTheWarning() {
        check(CHECKS_MAX + 1, new Lagging("n3", 7));
        check(1, new Lagging("n3", 8));
        assertThat(watch.count()).isZero();
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void countStartsAgainAfterALossOfLeadership() {
        check(CHECKS_MAX + 1, new Lagging("n3", 7));
        check(1);
        check(CHECKS_MAX, new Lagging("n3", 7));
        assertThat(troubles.lines()).isEmpty();
    }

    private void check(int times, Lagging... followers) {
        lagging = List.of(followers);
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }
}
