package io.tidemark.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tidemark.raft.StoreObserver;
import java.util.concurrent.TimeUnit;

/** Counts and times what the store does. On the threads that carry commits and reads, once for many of them. */
final class StoreMeters implements StoreObserver {

    private final SlowCommitLog slowCommits;
    private final Counter commits;
    private final Timer commit;
    private final DistributionSummary batchPositions;
    private final Timer queued;
    private final Timer logged;
    private final Counter reads;
    private final Timer read;
    private final Timer logWrites;
    private final Counter leaderChanges;

    StoreMeters(MeterRegistry registry, SlowCommitLog slowCommits) {
        this.slowCommits = slowCommits;
        this.commits = Counter.builder("tidemark.commits")
                .description("Commits of this node's clients that were applied, and changes by operators")
                .register(registry);
        this.commit = LatencyTimers.timer(
                        "tidemark.commit",
                        "How long commits took from their arrival until they were answered: the longest of each batch")
                .register(registry);
        this.batchPositions = DistributionSummary.builder("tidemark.batch.positions")
                .description("Positions in each batch that this node proposed, which at the leader is a log entry")
                .serviceLevelObjectives(1, 4, 16, 64, 256, 1_024, 4_096)
                .register(registry);
        this.queued = LatencyTimers.commitStage("queue", registry);
        this.logged = LatencyTimers.commitStage("log", registry);
        this.reads = Counter.builder("tidemark.reads")
                .description("Linearizable reads that were answered, with the one a second by which the node finds out"
                        + " whether it is ready")
                .register(registry);
        this.read = LatencyTimers.timer(
                        "tidemark.read", "The longest of the linearizable reads that were answered together")
                .register(registry);
        this.logWrites = LatencyTimers.timer(
                        "tidemark.log.write", "Each write of entries to the log, with its fsync unless that is off")
                .register(registry);
        this.leaderChanges = Counter.builder("tidemark.leader.changes")
                .description("How often this node came to know a new leader, perhaps itself")
                .register(registry);
    }

    long commits() {
        return (long) commits.count();
    }

    long reads() {
        return (long) reads.count();
    }

    Timer commitTimes() {
        return commit;
    }

    @Override
    public void answered(boolean applied, int requests, int positions, long queuedNanos, long loggedNanos) {
        if (requests > 0) {
            // Otherwise they are of another node's clients, and counted there with their way here.
            commits.increment(applied ? requests : 0);
            commit.record(queuedNanos + loggedNanos, TimeUnit.NANOSECONDS);
            slowCommits.committed(requests, queuedNanos, loggedNanos);
        }
        batchPositions.record(positions);
        queued.record(queuedNanos, TimeUnit.NANOSECONDS);
        logged.record(loggedNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void read(int count, long nanos) {
        reads.increment(count);
        read.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void logged(long nanos) {
        logWrites.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void leaderFound() {
        leaderChanges.increment();
    }
}
