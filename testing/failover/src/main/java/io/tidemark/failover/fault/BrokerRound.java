package io.tidemark.failover.fault;

import io.tidemark.failover.broker.BrokerLoad;
import io.tidemark.failover.broker.BrokerRecorder;
import io.tidemark.failover.history.broker.BrokerOperation;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.history.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The faults that F37 and F38 inject under a {@link BrokerLoad}, and the check of its histories. The cluster must have
 * been prepared by {@link LateNode#prepare}.
 */
final class BrokerRound implements AutoCloseable {

    private final Round round;
    private final LocalCluster cluster;
    private final BrokerLoad load;

    BrokerRound(Round round, BrokerLoad load) {
        this.round = round;
        this.cluster = round.cluster();
        this.load = load;
    }

    /** Pauses the leader until the clients have made progress under another leader. */
    void pauseLeader() {
        load.awaitProgress();
        ClusterNode leader = cluster.awaitLeader();
        round.faultBegins();
        leader.pause();
        try {
            ClusterNode next = cluster.awaitLeaderAmong(cluster.others(leader));
            load.awaitProgress();
            round.prove("%s was paused, and %s became leader".formatted(leader, next));
        } finally {
            leader.resume();
        }
        cluster.awaitAllFollow();
        load.awaitProgress();
    }

    /**
     * Kills the leader and restarts it so late that it must install a snapshot. Then makes it leader again, so that the
     * installed state decides which requests are accepted.
     *
     * @param beforeSnapshot runs while the node is down, before the snapshot is taken
     */
    void killLeaderAndInstallSnapshot(Runnable beforeSnapshot) {
        ClusterNode leader = cluster.awaitLeader();
        LateNode late = LateNode.make(round, leader, node -> {
            node.kill();
            load.awaitProgress();
            beforeSnapshot.run();
        });
        leader.start();
        late.awaitInstalled(round);
        cluster.makeLeader(leader);
        round.prove(leader + " was killed as leader, and leads again");
        load.awaitProgress();
    }

    /** Kills all nodes at once, and restarts them. */
    void restartAll() {
        cluster.killAll();
        cluster.start();
        round.prove("all nodes were killed");
        load.awaitProgress();
    }

    /** Ends the load with its final reads. */
    void finish() {
        round.healed();
        load.awaitProgress();
        load.finish();
        round.prove(load.summary());
    }

    /** Checks the histories even if the round ended with an exception, which a violation may explain. */
    @Override
    public void close() throws IOException {
        try {
            load.close();
        } finally {
            List<Verdict> failed = load.verdicts().stream()
                    .filter(verdict -> !(verdict instanceof Verdict.Valid))
                    .toList();
            failed.forEach(verdict -> round.require(false, verdict.text()));
            if (!failed.isEmpty()) {
                saveHistories();
            }
        }
    }

    private void saveHistories() throws IOException {
        for (BrokerRecorder recorder : load.recorders()) {
            Path file = round.directory().resolve("history-" + recorder.broker() + ".txt");
            Files.write(
                    file,
                    recorder.history().operations().stream()
                            .map(BrokerOperation::text)
                            .toList());
        }
    }
}
