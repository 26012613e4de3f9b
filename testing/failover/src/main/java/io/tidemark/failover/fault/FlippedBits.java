package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.BitFlips;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.NodeLog;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * F42: bits flip between nodes, in frames' headers and in entries. No node stops. A restart of all nodes then verifies
 * what they have stored, and the run's checks verify what they have applied.
 */
final class FlippedBits implements Fault {

    private static final Duration HOLD_MIN = Duration.ofSeconds(8);
    private static final int FLIPS_MIN = 100;

    /** Covers bolt's header, JRaft's request and the start of its entries. */
    private static final int PAYLOAD_BYTES = 512;

    private static final int ONE_IN = 5_000;

    @Override
    public String id() {
        return "F42";
    }

    @Override
    public String title() {
        return "bits flipped between nodes";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.NFTABLES);
    }

    @Override
    public void strike(Round round) throws Exception {
        round.cluster().awaitAllFollow();
        List<NodeLog> logs = round.cluster().nodes().stream().map(NodeLog::new).toList();
        List<BitFlips.Bit> bits = IntStream.range(0, PAYLOAD_BYTES)
                .mapToObj(offset -> new BitFlips.Bit(offset, 1 << round.random().nextInt(Byte.SIZE)))
                .toList();
        round.faultBegins();
        long flipped;
        try (BitFlips flips = round.network().flip(bits, ONE_IN)) {
            round.goOn(round.holdAtLeast(HOLD_MIN));
            await(FLIPS_MIN + " bits are flipped")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> flips.flipped() >= FLIPS_MIN || !allRun(round));
            flipped = flips.flipped();
        }
        round.healed();
        round.require(allRun(round), "only " + round.cluster().runningNodes() + " still run");
        round.cluster().awaitAllFollow();
        round.load().awaitAcknowledged(1);
        long detected = logs.stream()
                .mapToLong(log -> log.lines(line -> line.contains("the frame was not used"))
                        .size())
                .sum();
        round.require(detected > 0, "no node reported a corrupt frame");
        round.prove("%,d bits flipped, %,d connections closed for a corrupt frame".formatted(flipped, detected));

        round.cluster().killAll();
        round.cluster().start();
    }

    private static boolean allRun(Round round) {
        return round.cluster().nodes().stream().allMatch(ClusterNode::isRunning);
    }
}
