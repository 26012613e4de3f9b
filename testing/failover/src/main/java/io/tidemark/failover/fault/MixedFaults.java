package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.Checks;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.ArrayList;
import java.util.List;

/**
 * F35: each round runs two other faults, chosen at random, one after the other. All rounds share one cluster, so the effects
 * of faults accumulate.
 *
 * <p>It excludes faults that configure their cluster, F9 (gaps count from its node's return), F26 (the table stays large) and
 * F28 (no other client may commit). F3 uses the table as it is.
 */
final class MixedFaults implements Fault {

    private static final int COMMITS_BETWEEN = 100;

    private final List<Fault> others = others();

    /** Returns the candidates that this machine supports. Each object serves all rounds, as in its own run. */
    static List<Fault> others() {
        return List.of(
                new FollowerKill(),
                new LeaderKill(),
                new AllKill(),
                new Pause(),
                new ShortPause(),
                new MachinePause(),
                new LeaderUnplugged(),
                new Partition(),
                new OneWayCuts(),
                new UnsteadyLinks(),
                new LatePackets(),
                new SlowDisk(),
                new HungDisk(),
                new WipedNode(),
                new WipedRaft(),
                new SwappedOffsets(),
                new RestoredDirectory(),
                new TwoDown(),
                new LeaderTransfer(),
                new LeaderStop(),
                new MemberExchange(MemberExchange.Mishap.LEADER_DIES),
                new MemberExchange(MemberExchange.Mishap.NODE_CUT_OFF),
                new Overload(),
                new ConnectionFlood(),
                new StrandedLeader(),
                new UnauthenticatedAdmin(),
                new LateBatch(),
                new VanishedLeader(),
                new VanishedFollower());
    }

    @Override
    public String id() {
        return "F35";
    }

    @Override
    public String title() {
        return "random mix of other faults on one cluster";
    }

    @Override
    public void strike(Round round) throws Exception {
        List<Fault> possible = new ArrayList<>(others);
        possible.removeIf(fault -> !fault.requirements().stream().allMatch(Requirement::isMet));
        Fault first = round.anyOf(possible);
        possible.remove(first);
        Fault second = round.anyOf(possible);
        round.tell("injected %s, then %s".formatted(first.id(), second.id()));
        strike(round, first);
        recover(round);
        strike(round, second);
    }

    private static void strike(Round round, Fault fault) throws Exception {
        int proofs = round.proofs().size();
        fault.strike(round);
        round.require(round.proofs().size() > proofs, "nothing proves that " + fault.id() + " took place");
        Checks.requireAllServe(round.cluster());
        round.healed();
    }

    /**
     * Waits until the first fault has no effects that would count against the second: clients that still wait for a response,
     * and a lagging node, which could leave a commit with a single copy.
     */
    private static void recover(Round round) throws InterruptedException {
        round.load().awaitAcknowledged(COMMITS_BETWEEN);
        round.load().awaitEachTold();
        long reached = round.cluster().awaitAllFollow().awaitStatus().applied();
        for (ClusterNode node : round.cluster().nodes()) {
            await(node + " has caught up")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> node.awaitStatus().applied() >= reached);
        }
        round.goOn(round.hold().dividedBy(2));
    }
}
