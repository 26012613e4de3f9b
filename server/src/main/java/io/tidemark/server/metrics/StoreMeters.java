package io.tidemark.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tidemark.raft.StoreObserver;
import java.util.concurrent.TimeUnit;

/** Counts and times store operations. Called on the commit and read paths, once per batch. */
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
                .description(
                        "Commits that clients sent to this node, and that were applied. Operators' changes, such as resets, count as commits. For the "
                                + "cluster's total, add up all nodes' values.")
                .register(registry);
        this.commit = LatencyTimers.timer(
                        "tidemark.commit",
                        "Time from a commit's arrival at this node until the node has the commit's result. The histogram includes commits whose "
                                + "outcome is unknown, for example after a timeout.")
                .register(registry);
        this.batchPositions = DistributionSummary.builder("tidemark.batch.positions")
                .description(
                        "Number of positions in each batch that this node has proposed. On the leader, each batch becomes one entry of the Raft log.")
                .serviceLevelObjectives(1, 4, 16, 64, 256, 1_024, 4_096)
                .register(registry);
        this.queued = LatencyTimers.commitStage("queue", registry);
        this.logged = LatencyTimers.commitStage("log", registry);
        this.reads = Counter.builder("tidemark.reads")
                .description("Completed linearizable reads, including the node's own readiness check once per second.")
                .register(registry);
        this.read = LatencyTimers.timer(
                        "tidemark.read",
                        "Duration of linearizable reads. If several reads complete together, only the slowest is recorded.")
                .register(registry);
        this.logWrites = LatencyTimers.timer(
                        "tidemark.log.write",
                        "Duration of each write to the Raft log. The duration includes the fsync, unless the node has `sync=false`.")
                .register(registry);
        this.leaderChanges = Counter.builder("tidemark.leader.changes")
                .description(
                        "Number of times that this node has seen a new leader, including the times when this node itself became the leader.")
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
    public void completed(boolean applied, int requests, int positions, long queuedNanos, long loggedNanos) {
        if (requests > 0) {
            // A batch without local requests was forwarded by another node, which counts its commits and their full
            // latency.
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
