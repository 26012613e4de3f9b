package io.tidemark.failover.fault;

import io.tidemark.failover.broker.WatchLoad;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import java.util.List;

/**
 * F38: an operator changes a broker's positions while its master writes and watches them, and nodes fail. Unseen changes
 * must survive the installation of a snapshot and a restart of all nodes.
 */
final class WatchedChanges implements Fault {

    /** The event that an unseen overflow must survive. Every round also has an overflow while the watcher runs. */
    private enum UnseenOverflow {
        RESTART,
        SNAPSHOT,
        NONE
    }

    private final VariantDeck<UnseenOverflow> variants = VariantDeck.hardestFirst(List.of(UnseenOverflow.values()));
    private int rounds;

    @Override
    public String id() {
        return "F38";
    }

    @Override
    public String title() {
        return "resets, deletes and clones of a watched broker while nodes fail";
    }

    @Override
    public void prepare(Stage stage) {
        LateNode.prepare(stage.cluster());
    }

    @Override
    public void strike(Round round) throws Exception {
        UnseenOverflow overflow = variants.deal(round.random());
        round.tell("unseen overflow: " + overflow);
        WatchLoad load = WatchLoad.start("watched-" + ++rounds, round.cluster().nodes(), round.random());
        try (BrokerRound faults = new BrokerRound(round, load)) {
            faults.pauseLeader();
            load.overflow();
            faults.killLeaderAndInstallSnapshot(
                    () -> load.suspendWithUnseenChanges(overflow == UnseenOverflow.SNAPSHOT));
            load.resume();
            load.awaitProgress();
            load.suspendWithUnseenChanges(overflow == UnseenOverflow.RESTART);
            faults.restartAll();
            load.resume();
            faults.finish();
        }
    }
}
