package io.tidemark.failover.fault;

import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.PipelinedCommits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * F25: far more commits arrive than the cluster can process, over connections that do not wait for responses. The excess is
 * rejected as busy, no node halts, and soon afterwards other clients are served as before.
 */
final class Overload implements Fault {

    private static final int CONNECTIONS = 12;

    /** The allowed response codes during the flood. An election causes errors, but only with these codes. */
    private static final Set<Integer> CODES = Set.of(
            ResponseCode.SUCCESS,
            ResponseCode.SYSTEM_BUSY,
            ResponseCode.SERVICE_NOT_AVAILABLE,
            ResponseCode.OUTCOME_UNKNOWN);

    /** The time within which a node responds. In a shorter flood, a cold node may not acknowledge any batch. */
    private static final Duration FLOOD_MIN = Duration.ofSeconds(3);

    private static final Duration NORMAL_WITHIN = Duration.ofSeconds(10);
    private static final int COMMITS = 200;

    /** The factor by which commits may be slower afterwards and still count as recovered. */
    private static final int SLOWER_MAX = 2;

    @Override
    public String id() {
        return "F25";
    }

    @Override
    public String title() {
        return "overload: pipelined batches far beyond capacity";
    }

    @Override
    public void strike(Round round) throws Exception {
        List<ClusterNode> nodes = round.cluster().nodes();
        round.cluster().awaitAllFollow();
        Duration usual = round.load().timeOfCommits(COMMITS);
        Bystanders bystanders = new Bystanders(round);
        round.faultBegins();
        Map<Integer, Long> responses;
        try (PipelinedCommits flood = new PipelinedCommits(nodes, CONNECTIONS)) {
            long until = System.nanoTime() + round.holdAtLeast(FLOOD_MIN).toNanos();
            long patience = System.nanoTime() + ClusterNode.PATIENCE.toNanos();
            while (System.nanoTime() < until
                    || (flood.responses(ResponseCode.SYSTEM_BUSY) == 0 && System.nanoTime() < patience)) {
                round.goOn(Duration.ofMillis(100));
            }
            responses = flood.responses();
        }
        round.healed();
        requireServedAsBefore(round, usual);
        bystanders.requireLeaderStayed();
        round.require(CODES.containsAll(responses.keySet()), "responses by code: %s".formatted(responses));
        round.require(responses.containsKey(ResponseCode.SUCCESS), "none was committed: %s".formatted(responses));
        if (responses.containsKey(ResponseCode.SYSTEM_BUSY)) {
            round.prove("batches by response code: %s (2 is busy)".formatted(responses));
        }
    }

    private static void requireServedAsBefore(Round round, Duration usual) {
        long ended = System.nanoTime();
        boolean slow;
        Duration since;
        do {
            slow = round.load().timeOfCommits(COMMITS).compareTo(usual.multipliedBy(SLOWER_MAX)) > 0;
            since = Duration.ofNanos(System.nanoTime() - ended);
        } while (slow && since.compareTo(NORMAL_WITHIN) <= 0);
        round.requireWithin(NORMAL_WITHIN, since, "until others were served as before");
    }
}
