package io.tidemark.scenarios.progress;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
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
        DueRetries due = DueRetries.start(stage);
        Broker old = due.leader();
        stage.report().require("with a majority, followers can copy the revive offsets", offersReviveOffsets(old));

        Set<Long> expected = due.retries().expected(old);
        List<Broker> followers = due.replicas().others(old);
        followers.forEach(Broker::kill);
        old.awaitPluginState("SLAVE");
        stage.report().require("without one, they cannot", !offersReviveOffsets(old));
        old.kill();
        for (Broker follower : followers) {
            follower.launch();
        }
        followers.forEach(Broker::awaitStarted);

        due.requireNoneSkipped(due.replicas().awaitMaster(), expected);
    }

    private static boolean offersReviveOffsets(Broker member) throws IOException {
        return member.admin().offsetTable().keySet().stream()
                .anyMatch(row -> row.endsWith("@" + PopAckConstants.REVIVE_GROUP));
    }
}
