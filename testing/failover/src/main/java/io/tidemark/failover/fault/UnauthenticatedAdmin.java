package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.RaftAdminRequest;
import io.tidemark.testkit.wire.RaftPortClient;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * F34: an unauthenticated client that knows the group's name, which every node reveals, sends JRaft's admin requests to each
 * Raft port. All are rejected, and neither the members nor the leader change.
 */
final class UnauthenticatedAdmin implements Fault {

    /** JRaft's error while its admin service is disabled. */
    private static final String REJECTION = "Cli service is not allowed";

    @Override
    public String id() {
        return "F34";
    }

    @Override
    public String title() {
        return "Raft admin requests from an unauthenticated client";
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        Set<String> members = members(leader);
        String group = "tidemark-" + leader.awaitStatus().clusterId();
        Bystanders bystanders = new Bystanders(round);
        round.faultBegins();
        int asked = 0;
        for (ClusterNode node : round.cluster().nodes()) {
            ClusterNode other = round.anyOf(round.cluster().others(node));
            try (RaftPortClient client = RaftPortClient.connect(node)) {
                for (RaftAdminRequest request : RaftAdminRequest.all(group, node, other)) {
                    RaftPortClient.Answer response =
                            client.call(request.className(), RaftPortClient.HESSIAN, request.content());
                    round.require(
                            response.says(REJECTION),
                            "%s was asked to %s and responded status=%d %s"
                                    .formatted(node, request.what(), response.status(), response.className()));
                    asked++;
                }
            }
        }
        round.prove("%d Raft admin requests reached a processor, and each got the response: %s"
                .formatted(asked, REJECTION));
        round.healed();
        bystanders.requireUndisturbed();
        for (ClusterNode node : round.cluster().nodes()) {
            Set<String> now = members(node);
            round.require(now.equals(members), "%s has the members %s, expected %s".formatted(node, now, members));
        }
    }

    private static Set<String> members(ClusterNode node) {
        return node.awaitStatus().members().stream()
                .map(member -> member.raft() + (member.voter() ? "" : ", learner"))
                .collect(Collectors.toSet());
    }
}
