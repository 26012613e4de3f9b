package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * F4b: the leader or a follower pauses for less than an election timeout, about as long, or longer. The leader may or may not
 * change.
 */
final class ShortPause implements Fault {

    private static final List<Duration> LENGTHS =
            List.of(Duration.ofMillis(200), Duration.ofSeconds(1), Duration.ofSeconds(5));

    /** Whether the leader is the node that is paused. */
    private final VariantDeck<Boolean> targets = VariantDeck.hardestFirst(List.of(false, true));

    @Override
    public String id() {
        return "F4b";
    }

    @Override
    public String title() {
        return "SIGSTOP of any node for 0.2, 1 or 5 s";
    }

    @Override
    public int quickRounds() {
        return 2;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        boolean ofLeader = targets.deal(round.random());
        ClusterNode node = ofLeader ? leader : round.anyOf(round.cluster().others(leader));
        Duration length = round.anyOf(LENGTHS);
        ElectionWatch elections = ElectionWatch.begin(round);
        Duration pausedFor = ofLeader ? pauseLeader(round, node, length) : pauseFollower(round, node, length);
        ClusterNode leads = round.cluster().awaitAllFollow();
        round.prove("%s, %s, was paused for %d ms, and then %s led"
                .formatted(node, ofLeader ? "the leader" : "a follower", pausedFor.toMillis(), leads));
        round.healed();
        if (!ofLeader) {
            elections.requireNoErrors(0, node);
        }
    }

    private static Duration pauseLeader(Round round, ClusterNode leader, Duration length) throws Exception {
        return pause(round, leader, length, () -> {});
    }

    /** The other two nodes keep committing, so the follower has reads waiting for offsets that it lacks. */
    private static Duration pauseFollower(Round round, ClusterNode follower, Duration length) throws Exception {
        try (QueuedReads reads = new QueuedReads(round, follower)) {
            Duration paused = pause(round, follower, length, reads::send);
            reads.requireNothingStale();
            return paused;
        }
    }

    /** Returns how long the node was paused. */
    private static Duration pause(Round round, ClusterNode node, Duration length, Step beforeResume) throws Exception {
        round.faultBegins();
        long began = System.nanoTime();
        node.pause();
        try {
            round.goOn(length);
            beforeResume.run();
        } finally {
            node.resume();
        }
        return Duration.ofNanos(System.nanoTime() - began);
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }
}
