package io.tidemark.failover.fault;

import io.tidemark.client.ServerAddress;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.FrameRelay;
import io.tidemark.testkit.wire.Mischief;
import java.util.List;

/**
 * F31: requests arrive late, several times, through several nodes and out of order, and responses are lost.
 *
 * <p>A commit has no id for deduplication: each copy is an ordinary commit, and the last one wins. So all copies of a request
 * complete before its client continues, which makes them indistinguishable from one request, and histories are checked as
 * usual. {@link LateCopies} checks copies that arrive later.
 */
final class RequestMischief implements Fault {

    private final Mischief mischief = new Mischief();
    private int round;

    @Override
    public String id() {
        return "F31";
    }

    @Override
    public String title() {
        return "requests duplicated, delayed, reordered; responses lost";
    }

    @Override
    public void prepare(Stage stage) {
        for (ClusterNode node : stage.cluster().nodes()) {
            List<ServerAddress> others = stage.cluster().others(node).stream()
                    .map(ClusterNode::address)
                    .toList();
            FrameRelay relay = stage.closeAtEnd(new FrameRelay(node.address(), others, mischief));
            node.enteredThrough(relay.address());
        }
    }

    @Override
    public void strike(Round round) throws Exception {
        this.round++;
        round.faultBegins();
        mischief.begin(round.random().nextLong());
        try {
            round.goOn(round.hold());
            try (LateCopies copies = new LateCopies(round, "late-copies-" + this.round)) {
                copies.requireRepeatedCommitCountsLast();
                copies.requireOvertakenCommitCountsLast();
            }
            round.goOn(round.hold());
        } finally {
            mischief.end();
        }
        round.require(
                mischief.overtaken() > 0 && mischief.repeated() > 0 && mischief.responsesLost() > 0,
                "not every fault was injected: " + mischief);
        round.require(
                mischief.missingResponses() == 0, mischief.missingResponses() + " duplicated requests got no response");
        round.prove(mischief.toString());
    }
}
