package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.core.tls.TlsFiles;
import io.tidemark.failover.run.CommitSeries;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Filler;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.disk.SystemCallInjection;
import io.tidemark.testkit.history.OperationKind;
import io.tidemark.testkit.load.LoyalClients;
import io.tidemark.testkit.wire.CertificateAuthority;
import io.tidemark.testkit.wire.PipelinedCommits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * F46a and F46b: a follower is paused or killed under heavy load, and then catches up from the leader's log or from a snapshot of a
 * million positions. The control is the time while it is away. Its return begins no term, and at most doubles the control's gap, for a
 * client of the leader that alternates between a commit and a linearizable read.
 */
final class FollowerCatchesUp implements Fault {

    private static final int POSITIONS = 1_000_000;

    /** Each has one large batch in flight. */
    private static final int WRITERS = 16;

    /** Long enough for the missed entries to leave the leader's memory. */
    private static final Duration AWAY = Duration.ofSeconds(20);

    /** Lets the JVMs compile the load's code, which would otherwise lengthen the control's gap. */
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    private static final Duration RETURN_MIN = Duration.ofSeconds(3);
    private static final int GAP_FACTOR_MAX = 2;
    private static final double RATE_SHARE_MIN = 0.8;

    /** Two for each node and for the clients. With fewer, the follower takes its CPU time from the others. */
    private static final int CORES_FOR_RATE = 8;

    private final boolean tls;

    private final VariantDeck<Variant> deck = VariantDeck.hardestFirst(List.of(
            new Variant(false, Source.LOG),
            new Variant(true, Source.SNAPSHOT),
            new Variant(false, Source.SLOW_LOG),
            new Variant(true, Source.LOG),
            new Variant(false, Source.SNAPSHOT),
            new Variant(true, Source.SLOW_LOG)));

    private enum Source {
        LOG,
        /** Each read of the leader's log files takes 5 ms longer. */
        SLOW_LOG,
        SNAPSHOT
    }

    private record Variant(boolean killed, Source source) {}

    /** A time of the round, with the heavy load's acknowledged batches until then. */
    private record Moment(long nanos, long batches) {

        double batchesPerSecondSince(Moment earlier) {
            return (batches - earlier.batches) * 1e9 / (nanos - earlier.nanos);
        }
    }

    FollowerCatchesUp(boolean tls) {
        this.tls = tls;
    }

    @Override
    public String id() {
        return tls ? "F46b" : "F46a";
    }

    @Override
    public String title() {
        return "a follower catches up under heavy load" + (tls ? ", over TLS" : "");
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.STRACE);
    }

    @Override
    public int quickRounds() {
        return tls ? 1 : 3;
    }

    @Override
    public Optional<Duration> quickElectionTimeout() {
        return Optional.of(Duration.ofSeconds(1));
    }

    @Override
    public void prepare(Stage stage) throws IOException {
        if (!tls) {
            return;
        }
        CertificateAuthority authority =
                CertificateAuthority.create(stage.directory().resolve("authority"));
        for (ClusterNode node : stage.cluster().nodes()) {
            TlsFiles files = authority.issue(node.name(), "IP:" + node.address().host());
            node.set("tls.raft.enable", "true");
            node.set("tls.raft.certPath", files.own().certificate().toString());
            node.set("tls.raft.keyPath", files.own().key().toString());
            node.set("tls.raft.trustCertPath", authority.certificate().toString());
        }
    }

    @Override
    public void populate(LocalCluster cluster) {
        Filler.inUsualRows(cluster, POSITIONS);
    }

    @Override
    public void strike(Round round) throws Exception {
        Variant variant = deck.deal(round.random());
        ClusterNode leader = round.cluster().awaitAllFollow();
        ClusterNode follower = round.anyOf(round.cluster().others(leader));
        ElectionWatch elections;
        try (LoyalClients client = round.load().loyalTo(leader, 1);
                PipelinedCommits load = new PipelinedCommits(List.of(leader), WRITERS, 1)) {
            round.goOn(WARM_UP);
            elections = ElectionWatch.begin(round);
            long missedFrom = follower.awaitStatus().applied();
            round.faultBegins();
            if (variant.killed) {
                follower.kill();
            } else {
                follower.pause();
            }
            try (SystemCallInjection slowReads = slowReads(variant, leader)) {
                if (variant.source == Source.SNAPSHOT) {
                    // A snapshot drops the log up to the previous one.
                    leader.awaitSnapshotBeyond(leader.awaitSnapshotBeyond(missedFrom));
                }
                Moment away = now(round, load);
                round.goOn(AWAY);
                Moment back = now(round, load);
                long missed = leader.awaitStatus().applied() - missedFrom;
                if (variant.killed) {
                    follower.start();
                } else {
                    follower.resume();
                }
                goOnWhileBehind(round, follower, leader);
                round.prove("%s was %s, and missed %,d entries (%s%s)"
                        .formatted(
                                follower,
                                variant.killed ? "killed" : "paused",
                                missed,
                                variant.source,
                                slowReads == null ? "" : ", " + slowReads.met(".sst") + " slow reads"));
                judge(round, client, away, back, now(round, load));
            }
        }
        long applied = round.cluster().awaitLeader().awaitStatus().applied();
        await(follower + " has caught up").atMost(ClusterNode.PATIENCE).until(() -> hasApplied(follower, applied));
        round.healed();
        elections.requireAtMost(0);
    }

    private static @Nullable SystemCallInjection slowReads(Variant variant, ClusterNode leader) throws IOException {
        return variant.source == Source.SLOW_LOG
                ? SystemCallInjection.into(leader, "pread64", "delay_enter=5ms", List.of())
                : null;
    }

    /** Lasts no longer than the control, so that chance favors neither. A slow disk can be slower than the load. */
    private static void goOnWhileBehind(Round round, ClusterNode follower, ClusterNode leader)
            throws InterruptedException {
        long until = System.nanoTime() + AWAY.toNanos();
        round.goOn(RETURN_MIN);
        long applied;
        do {
            applied = leader.awaitStatus().applied();
            round.goOn(Duration.ofMillis(250));
        } while (!hasApplied(follower, applied) && System.nanoTime() < until);
    }

    private static boolean hasApplied(ClusterNode node, long index) {
        return node.status().filter(status -> status.applied() >= index).isPresent();
    }

    private static Moment now(Round round, PipelinedCommits load) {
        return new Moment(round.observations().elapsedNanos(), load.responses(ResponseCode.SUCCESS));
    }

    private static void judge(Round round, LoyalClients client, Moment away, Moment back, Moment end) {
        CommitSeries commits = CommitSeries.of(client.toldSince(0).stream()
                .filter(told -> told.served() && told.kind() == OperationKind.COMMIT)
                .mapToLong(LoyalClients.Told::toldNanos)
                .toArray());
        Duration control = commits.longestGap(away.nanos, back.nanos);
        Duration gap = commits.longestGap(back.nanos, end.nanos);
        double share = end.batchesPerSecondSince(back) / back.batchesPerSecondSince(away);
        round.tell(
                "the client's gap was %d ms while it was away, and %d ms in the %.1f s of its return, at %.0f %% of %,.0f batches/s"
                        .formatted(
                                control.toMillis(),
                                gap.toMillis(),
                                (end.nanos - back.nanos) / 1e9,
                                100 * share,
                                back.batchesPerSecondSince(away)));
        round.requireWithin(control.multipliedBy(GAP_FACTOR_MAX), gap, "the gap during the follower's return");
        if (Runtime.getRuntime().availableProcessors() >= CORES_FOR_RATE) {
            round.requireUnlessBusy(share >= RATE_SHARE_MIN, "the rate fell to %.0f %%".formatted(100 * share));
        }
    }
}
