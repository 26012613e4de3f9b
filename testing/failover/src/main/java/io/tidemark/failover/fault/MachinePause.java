package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.util.Optional;

/**
 * F4c: all nodes pause together for about one election timeout, as when their host pauses. Each then finds that it has
 * received nothing for a long time, but no node has failed, so the leader must stay.
 */
final class MachinePause implements Fault {

    private static final int STAND_MILLIS_MIN = 200;
    private static final int STAND_MILLIS_MAX = 600;

    @Override
    public String id() {
        return "F4c";
    }

    @Override
    public String title() {
        return "SIGSTOP of all nodes for 0.2 to 0.6 s, then SIGCONT";
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(1));
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        // With a longer election timeout than the default, the pause must still exceed it.
        Duration length = round.electionTimeout()
                .map(timeout -> timeout.multipliedBy(3).dividedBy(2))
                .orElse(Duration.ofMillis(round.random().nextInt(STAND_MILLIS_MIN, STAND_MILLIS_MAX)));
        ElectionWatch elections = ElectionWatch.begin(round);
        round.faultBegins();
        long paused = System.nanoTime();
        try {
            round.cluster().pauseAll();
            round.goOn(length);
        } finally {
            round.cluster().resumeAll();
        }
        Duration pausedFor = Duration.ofNanos(System.nanoTime() - paused);
        round.prove("%s led, and all nodes were paused for %d ms".formatted(leader, pausedFor.toMillis()));
        round.healed();
        round.goOn(round.holdAtLeast(length));
        elections.requireNoErrors(0);
    }
}
