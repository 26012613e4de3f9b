package io.tidemark.scenarios.progress;

import io.tidemark.failover.cluster.Signals;
import io.tidemark.scenarios.replicated.DLedgerTransfer;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import java.util.List;
import java.util.Set;

/** A DLedger leader rejects its own writes while it tries to hand over. It must not drop the POP retries that fall due meanwhile. */
record FailedTransfers() implements Scenario {
    @Override
    public String name() {
        return "own-dledger-transfer";
    }

    @Override
    public String description() {
        return "DLedger: POP retries fall due while the leader tries to hand over to a paused follower";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = new Replication.DLedger(Distribution.V5_3);
        replication.startStage(stage);
        Side side = stage.side(BrokerKind.PLUGIN);
        List<Broker> members = replication.installMembers(side);
        members.forEach(ProgressScenario::enableTimers);
        ReplicaSet replicas = new ReplicaSet(side, replication, members);
        Broker leader = replicas.awaitMaster();
        PopRetries retries = new PopRetries(side, members);
        retries.prepare(leader);
        replicas.awaitConfigCopied(leader);
        retries.keepBusy(leader);

        Set<Long> expected = retries.expected(leader);
        Broker follower = replicas.others(leader).get(0);
        Signals.send("STOP", follower.process().process());
        try {
            new DLedgerTransfer(stage.remoting(), members).request(leader, follower);
        } finally {
            follower.kill();
        }

        Tally tally = Tally.of(expected, ProgressScenario.awaitCopies(retries, leader, expected));
        stage.report()
                .require(
                        "%d of %d POP retries were skipped".formatted(tally.skipped(), expected.size()),
                        tally.skipped() == 0);
    }
}
