package io.tidemark.scenarios.progress;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.common.PopAckConstants;

/** A DLedger leader without a majority passes POP retries that it cannot commit. Its successor must write them. */
record LostMajority() implements Scenario {
    @Override
    public String name() {
        return "own-dledger-minority";
    }

    @Override
    public String description() {
        return "DLedger: the leader loses its followers while it writes POP retries, and one of them takes over";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = new Replication.DLedger(Distribution.V5_3);
        replication.startStage(stage);
        Side side = stage.side(BrokerKind.PLUGIN);
        List<Broker> members = replication.installMembers(side);
        members.forEach(ProgressScenario::enableTimers);
        ReplicaSet replicas = new ReplicaSet(side, replication, members);
        Broker old = replicas.awaitMaster();
        PopRetries retries = new PopRetries(side, members);
        retries.prepare(old);
        replicas.awaitConfigCopied(old);
        retries.keepBusy(old);
        stage.report().require("with a majority, followers can copy the revive offsets", offersReviveOffsets(old));

        Set<Long> expected = retries.expected(old);
        List<Broker> followers = replicas.others(old);
        followers.forEach(Broker::kill);
        old.awaitPluginState("SLAVE");
        stage.report().require("without one, they cannot", !offersReviveOffsets(old));
        old.kill();
        for (Broker follower : followers) {
            follower.launch();
        }
        followers.forEach(Broker::awaitStarted);

        Tally tally = Tally.of(expected, ProgressScenario.awaitCopies(retries, replicas.awaitMaster(), expected));
        stage.report()
                .require(
                        "%d of %d POP retries were skipped".formatted(tally.skipped(), expected.size()),
                        tally.skipped() == 0);
    }

    private static boolean offersReviveOffsets(Broker member) throws IOException {
        return member.admin().offsetTable().keySet().stream()
                .anyMatch(row -> row.endsWith("@" + PopAckConstants.REVIVE_GROUP));
    }
}
