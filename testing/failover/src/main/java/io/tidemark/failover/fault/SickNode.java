package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Cut;
import io.tidemark.testkit.disk.SystemCallInjection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * F45a, F45b and F45c: n3 is slow, half reachable or crashing. The clients of n1 and n2 keep 95 % of the {@link PacedCommits}
 * of a healthy phase of the same round.
 *
 * <p>While n3 is a follower, it is also the only node with room for a write that the leader keeps rejecting, so the leader has
 * a reason to hand over to it. While n3 leads, its fault must first be noticed. That happens once, and has a limit of its own.
 */
final class SickNode implements Fault {

    private static final String SICK = "n3";

    private static final String FAILURE_LOGGED = "the leadership transfer to node=" + SICK + " failed: ";

    private static final double KEPT_MIN = 0.95;

    /** The time for replacing a sick leader. */
    private static final Duration ONSET = Duration.ofSeconds(5);

    /** One and a half election timeouts. */
    private static final Duration FSYNC_DELAY = Duration.ofMillis(450);

    /** Shorter than an election timeout. */
    private static final Duration PAUSE = Duration.ofMillis(150);

    private static final int LIFE_MILLIS_MAX = 2_000;

    private final Kind kind;
    private final List<Variant> variants;
    private final VariantDeck<Variant> deck;

    enum Kind {
        SLOW("F45a", "slow", List.of(Requirement.STRACE)),
        HALF_REACHABLE("F45b", "half reachable", List.of(Requirement.NETWORK, Requirement.NFTABLES)),
        CRASHING("F45c", "crashing", List.of());

        final String id;
        final String adjective;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        final List<Requirement> requirements;

        Kind(String id, String adjective, List<Requirement> requirements) {
            this.id = id;
            this.adjective = adjective;
            this.requirements = requirements;
        }
    }

    private enum Variant {
        FOLLOWER_WITH_SLOW_DISK(Kind.SLOW, false),
        /** Only the file with its term and vote is slow, which no leader can see before a handover has failed. */
        FOLLOWER_WITH_SLOW_VOTES(Kind.SLOW, false),
        LEADER_WITH_SLOW_DISK(Kind.SLOW, true),
        LEADER_THAT_KEEPS_PAUSING(Kind.SLOW, true),
        FOLLOWER_THAT_CANNOT_CALL(Kind.HALF_REACHABLE, false),
        LEADER_THAT_CANNOT_BE_CALLED(Kind.HALF_REACHABLE, true),
        FOLLOWER_THAT_CANNOT_BE_CALLED(Kind.HALF_REACHABLE, false),
        LEADER_THAT_CANNOT_CALL(Kind.HALF_REACHABLE, true),
        FOLLOWER_IN_CRASH_LOOP(Kind.CRASHING, false),
        LEADER_IN_CRASH_LOOP(Kind.CRASHING, true);

        final Kind kind;
        final boolean leads;

        Variant(Kind kind, boolean leads) {
            this.kind = kind;
            this.leads = leads;
        }
    }

    SickNode(Kind kind) {
        this.kind = kind;
        this.variants =
                Stream.of(Variant.values()).filter(one -> one.kind == kind).toList();
        this.deck = VariantDeck.hardestFirst(variants);
    }

    @Override
    public String id() {
        return kind.id;
    }

    @Override
    public String title() {
        return "a " + kind.adjective + " node costs the others at most 5 % of their commits";
    }

    @Override
    public List<Requirement> requirements() {
        return kind.requirements;
    }

    @Override
    public int quickRounds() {
        return variants.size();
    }

    @Override
    public void prepare(Stage stage) {
        stage.cluster()
                .others(stage.cluster().node(SICK))
                .forEach(node -> node.set("positionsMax", Integer.toString(OversizedCommits.POSITIONS_MAX)));
    }

    @Override
    public void strike(Round round) throws Exception {
        Variant variant = deck.deal(round.random());
        ClusterNode sick = round.cluster().node(SICK);
        List<ClusterNode> healthy = round.cluster().others(sick);
        // A turn as the leader cancels what the nodes remember of the last round's handovers and rejections.
        round.cluster().makeLeader(sick);
        round.goOn(Duration.ofSeconds(1));
        round.cluster().makeLeader(variant.leads ? sick : round.anyOf(healthy));
        Duration onset = variant.leads ? ONSET : Duration.ZERO;
        Duration measured =
                round.holdAtLeast(Duration.ofMillis(2_500)).multipliedBy(9).dividedBy(2);
        try (PacedCommits commits = new PacedCommits(round, healthy)) {
            long healthyNanos = round.observations().elapsedNanos();
            round.goOn(measured.dividedBy(2));
            long term = round.cluster().termAmong(healthy);
            round.faultBegins();
            long sickNanos = afflict(round, variant, sick, onset.plus(measured));
            long terms = round.cluster().termAmong(healthy) - term;

            Duration slot = commits.sustainedSlot(healthyNanos, measured.dividedBy(2));
            double usual = commits.served(healthyNanos, measured.dividedBy(2), slot);
            double kept = commits.served(sickNanos + onset.toNanos(), measured, slot) / usual;
            double lostAtOnset = variant.leads ? Math.max(0, 1 - commits.served(sickNanos, onset, slot) / usual) : 0;
            round.prove(
                    "%s: kept %.1f %% for %d s at one commit per %d ms, after %.0f ms lost at the onset; %d terms began"
                            .formatted(
                                    variant,
                                    100 * kept,
                                    measured.toSeconds(),
                                    slot.toMillis(),
                                    lostAtOnset * onset.toMillis(),
                                    terms));
            round.requireUnlessBusy(
                    variant != Variant.FOLLOWER_WITH_SLOW_VOTES
                            || healthy.stream().anyMatch(node -> node.output().contains(FAILURE_LOGGED)),
                    "no node has logged a failed handover");
            round.requireUnlessBusy(
                    kept >= KEPT_MIN,
                    "%s: the healthy nodes kept %.1f %% of their commits, expected at least %.0f %%"
                            .formatted(variant, 100 * kept, 100 * KEPT_MIN));
        }
        round.cluster().awaitAllFollow();
        round.healed();
    }

    /** Keeps the node sick for the duration, and returns when that began, in nanoseconds since the round began. */
    private static long afflict(Round round, Variant variant, ClusterNode sick, Duration duration) throws Exception {
        Phase phase = new Phase(round, sick, duration, !variant.leads);
        return switch (variant) {
            case FOLLOWER_WITH_SLOW_DISK, LEADER_WITH_SLOW_DISK -> phase.slowDisk(List.of());
            case FOLLOWER_WITH_SLOW_VOTES -> phase.slowDisk(List.of(sick.raftMeta()));
            case LEADER_THAT_KEEPS_PAUSING -> phase.repeat(phase::pause);
            case FOLLOWER_THAT_CANNOT_CALL, LEADER_THAT_CANNOT_CALL -> phase.blockCalls(true);
            case FOLLOWER_THAT_CANNOT_BE_CALLED, LEADER_THAT_CANNOT_BE_CALLED -> phase.blockCalls(false);
            case FOLLOWER_IN_CRASH_LOOP, LEADER_IN_CRASH_LOOP -> phase.repeat(phase::crash);
        };
    }

    @FunctionalInterface
    private interface Step {
        void take() throws InterruptedException;
    }

    /** The time for which the node is sick; {@code tempts} gives the leader a reason to hand over to it. */
    private record Phase(Round round, ClusterNode sick, Duration duration, boolean tempts) {

        long slowDisk(List<Path> files) throws IOException, InterruptedException {
            try (SystemCallInjection injection = SystemCallInjection.into(
                    sick, SystemCallInjection.FSYNC, "delay_enter=" + FSYNC_DELAY.toMillis() + "ms", files)) {
                long began = repeat(() -> round.goOn(PAUSE));
                round.requireUnlessBusy(injection.begun() > 0, "no fsync of " + sick + " was slow");
                return began;
            }
        }

        long blockCalls(boolean outgoing) throws InterruptedException {
            try (Cut cut = outgoing
                    ? round.network().blockCallsFrom(sick)
                    : round.network().blockCallsTo(sick)) {
                long began = repeat(() -> round.goOn(PAUSE));
                round.require(cut.dropped() > 0, "no packet was dropped: " + cut);
                return began;
            }
        }

        void pause() throws InterruptedException {
            sick.pause();
            try {
                round.goOn(PAUSE);
            } finally {
                sick.resume();
            }
            round.goOn(PAUSE);
        }

        void crash() throws InterruptedException {
            sick.kill();
            sick.start();
            round.cluster().awaitFollows(sick);
            round.goOn(Duration.ofMillis(round.random().nextInt(LIFE_MILLIS_MAX)));
        }

        long repeat(Step step) throws InterruptedException {
            long began = round.observations().elapsedNanos();
            List<ClusterNode> asked = tempts ? round.cluster().others(sick) : List.of();
            try (OversizedCommits oversized = new OversizedCommits(asked)) {
                while (round.observations().elapsedNanos() - began < duration.toNanos()) {
                    step.take();
                }
                round.require(!tempts || oversized.rejected() > 0, "no commit was rejected for a full table");
            }
            return began;
        }
    }
}
