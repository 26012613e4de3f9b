package io.tidemark.scenarios.progress;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import java.util.List;
import java.util.Set;

/** Three DLedger replicas with the plug-in, whose leader keeps writing POP retries. */
record DueRetries(Stage stage, List<Broker> members, ReplicaSet replicas, Broker leader, PopRetries retries) {

    static DueRetries start(Stage stage) throws Exception {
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
        return new DueRetries(stage, members, replicas, leader, retries);
    }

    void requireNoneSkipped(Broker master, Set<Long> expected) throws Exception {
        Tally tally = Tally.of(expected, ProgressScenario.awaitCopies(retries, master, expected));
        stage.report()
                .require(
                        "%d of %d POP retries were skipped".formatted(tally.skipped(), expected.size()),
                        tally.skipped() == 0);
    }
}
