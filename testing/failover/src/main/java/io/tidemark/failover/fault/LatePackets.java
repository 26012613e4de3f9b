package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.SlowLane;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * F8b: packets between nodes are delayed, either all of them, or some that later ones overtake. Commits slow down but
 * continue.
 */
final class LatePackets implements Fault {

    private static final int ALL = 100;

    /** Longer than a gap may be. */
    private static final Duration HOLD_MIN = Duration.ofSeconds(4);

    private final VariantDeck<Lateness> variants = new VariantDeck<>(List.of(
            new Lateness(ALL, Duration.ofMillis(5)),
            new Lateness(25, Duration.ofMillis(20)),
            new Lateness(5, Duration.ofMillis(100))));

    /** This percentage of frames waits in a queue that releases one frame per interval. */
    private record Lateness(int percent, Duration interval) {}

    @Override
    public String id() {
        return "F8b";
    }

    @Override
    public String title() {
        return "packets between nodes delayed and reordered";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.TRAFFIC_CONTROL);
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LINK_DISTURBED);
    }

    @Override
    public void strike(Round round) throws Exception {
        Lateness lateness = variants.deal(round.random());
        ElectionWatch elections = ElectionWatch.begin(round);
        long before = round.network().outOfOrder();

        round.faultBegins();
        long began = System.nanoTime();
        try (SlowLane lane = round.network().holdBack(lateness.percent(), lateness.interval())) {
            round.goOn(round.holdAtLeast(HOLD_MIN));
            await("frames were held back, and overtaken unless all were")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> lane.passed() > 0
                            && (lateness.percent() == ALL || round.network().outOfOrder() > before));
            round.load().awaitAcknowledged(1);
            round.prove("%,d frames (%d %%) passed %d ms apart, %,d segments came out of order"
                    .formatted(
                            lane.passed(),
                            lateness.percent(),
                            lateness.interval().toMillis(),
                            round.network().outOfOrder() - before));
        }
        round.healed();
        long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
        round.requireAtMost(seconds, elections.begun(), "terms begun in %d s".formatted(seconds));
    }
}
