package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.SystemCallInjection;
import java.time.Duration;
import java.util.List;

/**
 * F10: each fsync of the leader or of a follower takes 10 ms, 100 ms or a second longer. The others are a majority, so
 * commits go on.
 */
final class SlowDisk implements Fault {

    private static final List<Duration> DELAYS =
            List.of(Duration.ofMillis(10), Duration.ofMillis(100), Duration.ofSeconds(1));

    private static final int COMMITS = 100;

    /** The factor by which a follower's slow disk may slow commits. */
    private static final int SLOWER_MAX = 3;

    @Override
    public String id() {
        return "F10";
    }

    @Override
    public String title() {
        return "slow fsync on the leader or a follower";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.STRACE);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        boolean isLeader = round.random().nextBoolean();
        ClusterNode slow = isLeader ? leader : round.anyOf(round.cluster().others(leader));
        Duration delay = DELAYS.get(round.random().nextInt(DELAYS.size()));
        Duration before = round.load().timeOfCommits(COMMITS);
        round.faultBegins();
        try (SystemCallInjection injection = SystemCallInjection.slowFsync(slow, delay)) {
            Duration beside = round.load().timeOfCommits(COMMITS);
            if (!isLeader) {
                round.requireWithin(
                        before.multipliedBy(SLOWER_MAX), beside, COMMITS + " commits beside a slow follower");
            }
            round.goOn(round.hold());
            round.load().awaitAcknowledged(1);
            int begun = injection.begun();
            round.require(begun > 0, "no fsync of " + slow + " was slow");
            if (begun > 0) {
                round.prove("%d fsyncs of %s (%s) took %d ms longer"
                        .formatted(begun, slow, isLeader ? "leader" : "follower", delay.toMillis()));
            }
        }
        round.healed();
    }
}
