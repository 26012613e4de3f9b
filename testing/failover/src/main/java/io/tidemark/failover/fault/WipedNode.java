package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * F18: a node loses its data directory, its log or its vote, and is restarted under the same identity. It does not vote
 * until it has been replaced, and is a full voter afterwards.
 */
final class WipedNode implements Fault {

    private final VariantDeck<Loss> losses = VariantDeck.hardestFirst(List.of(Loss.values()));

    private enum Loss {
        EVERYTHING,
        LOG,
        TERM_AND_VOTE,
        /** The node is also restarted while it is a learner. */
        EVERYTHING_THEN_RESTART
    }

    @Override
    public String id() {
        return "F18";
    }

    @Override
    public String title() {
        return "wiped node started under the same identity";
    }

    @Override
    public int quickRounds() {
        return Loss.values().length;
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode lost = round.anyOf(round.cluster().nodes());
        Loss loss = losses.deal(round.random());
        round.faultBegins();
        lost.kill();
        String cause = lose(lost, loss);
        round.prove("%s lost: %s".formatted(lost, loss));

        UnstartableVoter voter = new UnstartableVoter(round, lost);
        voter.requireWiped();
        round.require(lost.output().contains(cause), lost + " did not print: " + cause);
        if (loss == Loss.EVERYTHING_THEN_RESTART) {
            restartAsLearner(round.cluster(), lost);
        }
        voter.bringBack();
        if (loss == Loss.TERM_AND_VOTE) {
            requireItsVoteCounts(round, lost);
        } else if (loss == Loss.EVERYTHING_THEN_RESTART) {
            requireItCanBeElected(round, lost);
        }
    }

    /** Deletes the files, and returns the cause that the node must print. */
    private static String lose(ClusterNode node, Loss loss) throws IOException {
        Path gone = switch (loss) {
            case EVERYTHING, EVERYTHING_THEN_RESTART -> node.data();
            case LOG -> node.raftLog();
            case TERM_AND_VOTE -> node.raftMeta();
        };
        ClusterNode.deleteTree(gone);
        return gone.equals(node.data()) ? gone + " is empty" : "there is no " + gone;
    }

    private static void restartAsLearner(LocalCluster cluster, ClusterNode lost) {
        await(lost + " is added as a learner")
                .atMost(ClusterNode.PATIENCE)
                .ignoreExceptionsInstanceOf(TidemarkException.class)
                .until(() -> {
                    try (TidemarkConnection leader = cluster.awaitLeader().connect()) {
                        return leader.replaceMember(lost.name()).remark().contains("is a learner");
                    }
                });
        startAsLearner(lost);
        lost.kill();
        startAsLearner(lost);
    }

    private static void startAsLearner(ClusterNode node) {
        node.start();
        await(node + " is a learner")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> node.status()
                        .filter(status -> status.role().equals("LEARNER"))
                        .isPresent());
    }

    /** With another node down, a commit needs the replaced one. */
    private static void requireItsVoteCounts(Round round, ClusterNode replaced) {
        ClusterNode killed = round.anyOf(round.cluster().others(replaced));
        killed.kill();
        Witness.commit(round, replaced)
                .requireReadThrough(round, round.cluster().others(killed));
        round.cluster().start();
    }

    /** Leaves two nodes running, of which only the replaced one has the last commit and so can win an election. */
    private static void requireItCanBeElected(Round round, ClusterNode replaced) {
        LocalCluster cluster = round.cluster();
        ClusterNode leader = cluster.awaitAllFollow();
        ClusterNode behind = cluster.others(leader, replaced).get(0);
        ClusterNode ahead = cluster.others(behind, replaced).get(0);
        behind.kill();
        Witness last = Witness.commit(round, ahead);
        ahead.kill();
        behind.start();
        last.requireReadThrough(round, List.of(behind));
        cluster.start();
    }
}
