package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.RefusedException;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.UnavailableException;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.time.Duration;

/** Membership changes that make no sense. The leader must reject each with its cause and keep the members as they are. */
final class InvalidChanges {

    private static final String UNKNOWN = "unknown";

    private InvalidChanges() {}

    static void requireRejected(Round round, ClusterNode leader) throws IOException {
        ClusterNode follower = round.cluster().others(leader).get(0);
        ServerAddress taken = ServerAddress.parse(follower.raftAddress());
        ServerAddress unused = new ServerAddress(taken.host(), new FreePorts().next(taken.host()));

        requireRejected(round, connection -> connection.promoteMember(UNKNOWN), "node=" + UNKNOWN + " is not known");
        requireRejected(round, connection -> connection.removeMember(UNKNOWN), "node=" + UNKNOWN + " is not known");
        requireRejected(
                round, connection -> connection.addMember(UNKNOWN, taken), "is taken by the member node=" + follower);
        requireRejected(
                round, connection -> connection.addMember(follower.name(), unused), "node=" + follower + " is taken");

        StepAnswer voter = askLeader(round, connection -> connection.promoteMember(follower.name()));
        round.require(voter.done(), "promoting a voter did not complete immediately: " + voter.remark());
        StepAnswer silent = askLeader(round, connection -> connection.addMember(UNKNOWN, unused));
        round.require(!silent.done(), "a node that does not respond was added: " + silent.remark());
        int members = round.cluster().awaitLeader().awaitStatus().members().size();
        round.require(members == round.cluster().nodes().size(), "invalid changes left " + members + " members");
    }

    private static void requireRejected(Round round, Patiently.Request<StepAnswer> change, String cause) {
        String result = askLeader(round, connection -> {
            try {
                return "accepted, done=" + change.send(connection).done();
            } catch (RefusedException e) {
                return String.valueOf(e.getMessage());
            }
        });
        round.require(
                result.contains(cause),
                "a change ended with \"%s\", expected the rejection \"%s\"".formatted(result, cause));
    }

    /** Repeats the request across changes of leader. */
    private static <R> R askLeader(Round round, Patiently.Request<R> request) {
        return await("the leader responds to a membership change")
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(UnavailableException.class)
                .until(
                        () -> {
                            try (TidemarkConnection connection =
                                    round.cluster().awaitLeader().connect()) {
                                return request.send(connection);
                            }
                        },
                        response -> true);
    }
}
