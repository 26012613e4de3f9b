package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * F24: nodes take snapshots as often as possible, and one node is down until it must install the leader's snapshot. In some
 * rounds that node or the leader dies during the transfer. A partial snapshot is never used, and none remains once the node
 * has taken its own.
 */
final class SnapshotStorm implements Fault {

    /** The node that dies during the transfer. */
    private enum Victim {
        NOBODY,
        RECEIVER,
        SENDER
    }

    @Override
    public String id() {
        return "F24";
    }

    @Override
    public String title() {
        return "continuous snapshots during a snapshot installation";
    }

    @Override
    public void prepare(Stage stage) {
        LateNode.prepare(stage.cluster());
    }

    @Override
    public void populate(LocalCluster cluster) {
        LateNode.populate(cluster);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode node = round.anyOf(round.cluster().nodes());
        Victim victim = round.anyOf(List.of(Victim.values()));

        round.faultBegins();
        LateNode late = LateNode.make(round, node, ClusterNode::kill);
        node.start();
        if (victim != Victim.NOBODY) {
            killDuringInstallation(round, node, victim);
        }
        late.catchUp(round);
    }

    private static void killDuringInstallation(Round round, ClusterNode late, Victim victim) {
        // It may have died while writing its own snapshot, whose partial files are in the same directory.
        FileTime started = FileTime.from(Instant.now());
        ClusterNode leader = round.cluster().awaitLeader();
        Path part =
                late.data().resolve("raft").resolve("snapshot").resolve("temp").resolve("consumerOffset.json");
        await(late + " installs a snapshot")
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .ignoreExceptionsInstanceOf(IOException.class) // it may be renamed at any moment
                .until(() -> Files.exists(part)
                        && Files.getLastModifiedTime(part).compareTo(started) > 0
                        && Files.size(part) > 0);
        ClusterNode killed = victim == Victim.RECEIVER ? late : leader;
        killed.sendKill();
        killed.awaitExit();
        round.prove("%s, the %s, died meanwhile".formatted(killed, victim));
        killed.start();
    }
}
