package io.tidemark.scenarios.failures;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.RawGroup;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Steady traffic at a pair's master, in the caller's thread. Each round sends and consumes one message per queue. */
final class Flow {

    /** The average age of a stock slave's offsets. */
    static final Duration STOCK_AGE = Replication.Controller.SYNC_INTERVAL.dividedBy(2);

    /** The least time between two rounds. A busy machine takes longer. */
    private static final Duration PACE = Duration.ofMillis(50);

    private final RawGroup group;
    private final ElectedPair pair;
    private long rounds;
    private long elapsedNanos;

    Flow(RawGroup group, ElectedPair pair) {
        this.group = group;
        this.pair = pair;
    }

    /** Returns as soon as the condition holds after a round. */
    void until(Callable<Boolean> condition) throws Exception {
        long startNanos = System.nanoTime();
        long dueNanos = startNanos;
        do {
            if (dueNanos - startNanos > ClusterNode.PATIENCE.toNanos()) {
                throw new IllegalStateException(
                        "the awaited event did not come within " + ClusterNode.PATIENCE.toSeconds() + " s");
            }
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            dueNanos = System.nanoTime() + PACE.toNanos();
            group.sendAndConsume(pair.master());
            rounds++;
        } while (!condition.call());
        elapsedNanos += System.nanoTime() - startNanos;
    }

    void during(Duration time) throws Exception {
        Instant end = Instant.now().plus(time);
        until(() -> Instant.now().isAfter(end));
    }

    /** Returns halfway between two of the slave's copies of its master's offsets. */
    void untilMiddleOfCycle() throws Exception {
        long copies = ReplicaSet.offsetSyncs(pair.slave());
        until(() -> ReplicaSet.offsetSyncs(pair.slave()) > copies);
        during(STOCK_AGE);
    }

    /** Returns the number of messages that have flowed in such a time on average, in whole rounds. */
    long messagesIn(Duration time) {
        return Traffic.QUEUES * (long) Math.ceil((double) rounds * time.toNanos() / elapsedNanos);
    }
}
