package io.tidemark.scenarios.progress;

import io.tidemark.scenarios.replicated.DLedgerTransfer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.Signals;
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
        DueRetries due = DueRetries.start(stage);
        Broker leader = due.leader();

        Set<Long> expected = due.retries().expected(leader);
        Broker follower = due.replicas().others(leader).get(0);
        Signals.send("STOP", follower.process().process());
        try {
            new DLedgerTransfer(stage.remoting(), due.members()).request(leader, follower);
        } finally {
            follower.kill();
        }

        due.requireNoneSkipped(leader, expected);
    }
}
