package io.tidemark.failover.fault;

import static io.tidemark.testkit.cluster.ClusterNode.REPLICATION_FAULT;
import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.LossyDisks;
import io.tidemark.testkit.disk.SystemCallInjection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * F11: fsync fails with EIO, once per thread or always, in one node or in all. After a failed fsync Linux marks the pages
 * clean, so a second fsync succeeds without writing them. The node must therefore exit. Its disk then loses power, so
 * anything that it acknowledged after the failure would be lost.
 */
final class FsyncError implements Fault {

    /** Counted from the first failed fsync in the Raft directory. A failure on the published table is not fatal. */
    private static final Duration FAILS_WITHIN = Duration.ofSeconds(5);

    private static final String RAFT = "/raft/";

    private static final long NOT_YET = -1;

    private final VariantDeck<Whose> variants = VariantDeck.hardestFirst(List.of(Whose.values()));
    private @Nullable LossyDisks disks;

    /** The nodes whose fsyncs fail. A healthy disk hides what the others have lost. */
    private enum Whose {
        ALL,
        LEADER,
        FOLLOWER
    }

    @Override
    public String id() {
        return "F11";
    }

    @Override
    public String title() {
        return "fsync fails with EIO, then a power cut";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.STRACE, Requirement.LOOP_DEVICE);
    }

    @Override
    public void prepare(Stage stage) throws IOException {
        LossyDisks inserted = stage.closeAtEnd(new LossyDisks(stage.directory()));
        for (ClusterNode node : stage.cluster().nodes()) {
            inserted.insert(node);
        }
        disks = inserted;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitLeader();
        List<ClusterNode> chosen = switch (variants.deal(round.random())) {
            case ALL -> round.cluster().nodes();
            case LEADER -> List.of(leader);
            case FOLLOWER -> List.of(round.anyOf(round.cluster().others(leader)));
        };
        boolean once = round.random().nextBoolean();
        List<Failing> left = new ArrayList<>();
        try {
            failUntilOneEnds(round, chosen, once, left);
            while (!left.isEmpty()) {
                Failing ended = awaitAnyEnd(left);
                left.remove(ended);
                requireEndedOfIt(round, ended, once);
                ended.injection.close();
                comeBackAfterPowerCut(round, ended.node);
            }
        } finally {
            left.forEach(failing -> failing.injection.close());
        }
        round.cluster().awaitFollows(chosen);
    }

    /** A running node whose fsyncs fail. */
    private static final class Failing {
        private final ClusterNode node;

        /** The time of the exit, taken asynchronously because the fault's thread may be busy with another node. */
        private final CompletableFuture<Long> endedNanos;

        private final SystemCallInjection injection;
        private long firstFailureNanos = NOT_YET;

        private Failing(ClusterNode node, String failure) throws IOException {
            this.node = node;
            ProcessHandle process = ProcessHandle.of(node.pid()).orElseThrow();
            this.endedNanos = process.onExit().thenApply(ended -> System.nanoTime());
            this.injection =
                    SystemCallInjection.into(node, SystemCallInjection.FSYNC, failure, Collections.emptyList());
        }

        /** Returns whether the node has exited. Poll it, because it also records the time of the first failure. */
        private boolean hasEnded() {
            boolean ended = !node.isRunning();
            if (firstFailureNanos == NOT_YET && injection.met(RAFT) > 0) {
                firstFailureNanos = System.nanoTime();
            }
            return ended;
        }

        /** Call after the node has exited. */
        private Duration fromFirstFailureToEnd() {
            return firstFailureNanos == NOT_YET
                    ? Duration.ZERO
                    : Duration.ofNanos(endedNanos.join() - firstFailureNanos);
        }
    }

    /** Injects the failures into all chosen nodes, and waits until one has exited. */
    private static void failUntilOneEnds(Round round, List<ClusterNode> chosen, boolean once, List<Failing> left)
            throws IOException {
        LastWords lastWords = LastWords.begin(round);
        try {
            round.faultBegins();
            for (ClusterNode node : chosen) {
                left.add(new Failing(node, once ? "error=EIO:when=1" : "error=EIO"));
            }
            awaitAnyEnd(left);
        } finally {
            lastWords.end();
        }
    }

    /**
     * A node without a majority has nothing to fsync. It runs until a restarted node asks for its vote or sends it entries.
     */
    private static Failing awaitAnyEnd(List<Failing> left) {
        return await("one of the %d nodes with failing fsyncs exits".formatted(left.size()))
                .atMost(ClusterNode.PATIENCE)
                .until(
                        () -> left.stream().filter(Failing::hasEnded).toList(), // polls every node
                        ended -> !ended.isEmpty())
                .get(0);
    }

    private static void requireEndedOfIt(Round round, Failing ended, boolean once) {
        int code = ended.node.awaitExit();
        int met = ended.injection.met(RAFT);
        round.requireWithin(FAILS_WITHIN, ended.fromFirstFailureToEnd(), ended.node + "'s end");
        round.prove("fsync failed %d times in %s (%s), which exited with code %d"
                .formatted(met, ended.node, once ? "once per thread" : "always", code));
        round.require(met > 0, "no fsync of " + ended.node + "'s raft directory failed");
        round.require(
                code == REPLICATION_FAULT,
                "%s exited with code %d, expected %d".formatted(ended.node, code, REPLICATION_FAULT));
    }

    private void comeBackAfterPowerCut(Round round, ClusterNode node) throws IOException {
        round.require(inserted().cutPower(List.of(node)) == 1, "the disk of " + node + " lost nothing");
        node.start();
    }

    private LossyDisks inserted() {
        if (disks == null) {
            throw new IllegalStateException("the fault was injected before it was prepared");
        }
        return disks;
    }
}
