package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.core.report.NodeWarnings;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.write.TableCapacity;
import io.tidemark.raft.write.TableCapacity.Limit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Triggers a leadership transfer while this node must reject writes for a cause of its own: its log's disk is full, or its
 * table is at a limit that is higher on other nodes. Raft does not notice that, because the leader's heartbeats continue.
 * Runs on the shared timer and never blocks.
 *
 * <p>A successor must be free of the cause, so leadership stays where it is if all voters have it.
 */
public final class SickLeaderWatch implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** Checks for which a disk must be full. Voters that share the disk have noticed it too by then. */
    static final int FULL_DISK_CHECKS = 3;

    /** Checks from one search for a successor to the next. */
    static final int RETRY_CHECKS = 5;

    private final BooleanSupplier logDiskFull;
    private final TableCapacity capacity;
    private final Predicate<Sickness> handOver;

    private @Nullable Future<?> checks;
    private int fullDiskChecks;
    private int checksToSkip;

    /** A cause for which the leader rejects writes. */
    public interface Sickness {

        /** Returns the cause, for the log. */
        String describe();

        /**
         * Returns the voters that should lead instead.
         *
         * @param others the current state of the other voters that have responded
         * @param voters the number of all voters
         */
        List<PeerId> successors(Map<PeerId, PeerStateReply> others, int voters);
    }

    /** Creates the watch; {@code handOver} starts a search for a successor if this node leads, and returns whether it did. */
    public SickLeaderWatch(BooleanSupplier logDiskFull, TableCapacity capacity, Predicate<Sickness> handOver) {
        this.logDiskFull = logDiskFull;
        this.capacity = capacity;
        this.handOver = handOver;
    }

    public void start(ScheduledExecutorService timer) {
        checks = timer.scheduleWithFixedDelay(this::check, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    void check() {
        fullDiskChecks = logDiskFull.getAsBoolean() ? Math.min(fullDiskChecks + 1, FULL_DISK_CHECKS) : 0;
        if (checksToSkip > 0) {
            checksToSkip--;
            return;
        }
        Sickness sickness = fullDiskChecks == FULL_DISK_CHECKS
                ? new FullDisk()
                : capacity.takeLimitReached()
                        .map(limit -> new FullTable(capacity, limit))
                        .orElse(null);
        if (sickness != null && handOver.test(sickness)) {
            checksToSkip = RETRY_CHECKS - 1;
        }
    }

    @Override
    public void close() {
        if (checks != null) {
            checks.cancel(false);
        }
    }

    private static List<PeerId> writable(Map<PeerId, PeerStateReply> voters, Predicate<PeerStateReply> wanted) {
        return voters.entrySet().stream()
                .filter(voter -> wanted.test(voter.getValue())
                        && NodeWarnings.isLogWritable(
                                voter.getValue().troubles().lines().toList()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private record FullDisk() implements Sickness {

        @Override
        public String describe() {
            return "this node's log disk is full";
        }

        @Override
        public List<PeerId> successors(Map<PeerId, PeerStateReply> others, int voters) {
            return writable(others, state -> true);
        }
    }

    private record FullTable(TableCapacity capacity, Limit limit) implements Sickness {

        @Override
        public String describe() {
            return "the table is at this node's " + (limit == Limit.HEAP ? "heap limit" : "position limit");
        }

        @Override
        public List<PeerId> successors(Map<PeerId, PeerStateReply> others, int voters) {
            // Every node holds the table. If it outgrew the heap of a majority, those nodes would stop the cluster.
            long roomy = others.values().stream().filter(this::hasRoom).count();
            return limit == Limit.HEAP && roomy <= voters / 2 ? List.of() : writable(others, this::hasRoom);
        }

        private boolean hasRoom(PeerStateReply voter) {
            return capacity.isRelievedBy(limit, voter.commitPositionsMax(), voter.tableBytesMax());
        }
    }
}
