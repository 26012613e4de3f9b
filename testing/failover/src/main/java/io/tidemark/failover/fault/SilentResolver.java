package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.GapLimit;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.NodeNames;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** F40: the members have host names, and the leader dies while the DNS resolver drops all queries. */
final class SilentResolver implements Fault {

    /** Long enough for every node to have a lookup that hangs. */
    private static final Duration SILENCE_BEFORE = Duration.ofSeconds(2);

    private @Nullable NodeNames prepared;

    @Override
    public String id() {
        return "F40";
    }

    @Override
    public String title() {
        return "kill -9 of the leader while DNS is silent";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.NETWORK, Requirement.MOUNT);
    }

    @Override
    public Optional<GapLimit> gapLimit() {
        return Optional.of(GapLimit.LEADER_LOST);
    }

    @Override
    public void prepare(Stage stage) throws IOException {
        prepared = stage.closeAtEnd(new NodeNames(
                stage.network(), stage.cluster(), stage.directory().resolve("dns")));
        // Whatever the server's own settings are, the JVM's cache must not hide the fault.
        stage.cluster().nodes().forEach(node -> node.jvmOption("-Dsun.net.inetaddr.ttl=0"));
    }

    @Override
    public void strike(Round round) throws Exception {
        NodeNames names = Objects.requireNonNull(prepared);
        long droppedBefore = names.dropped();
        round.faultBegins();
        names.silence();
        round.goOn(SILENCE_BEFORE);

        ClusterNode leader = round.cluster().awaitLeader();
        leader.kill();
        long killedNanos = System.nanoTime();
        Witness missed = Witness.commit(round, round.anyOf(round.cluster().others(leader)));
        round.requireResponseInTime(Duration.ofNanos(System.nanoTime() - killedNanos), "the first commit");
        ClusterNode next = round.goOnWithout(leader);

        long dropped = names.dropped() - droppedBefore;
        round.require(dropped > 0, "no DNS query was dropped");
        round.prove("%s died and %s became leader while %d DNS queries were dropped".formatted(leader, next, dropped));
        names.respond();
        leader.start();
        round.cluster().awaitFollows(leader);
        missed.requireReadThrough(round, round.cluster().nodes());
    }
}
