package io.tidemark.failover.fault;

import io.tidemark.failover.broker.ClaimLoad;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;

/** F37: rival masters claim brokers and write, with delayed and duplicated requests, while nodes fail. */
final class RivalClaims implements Fault {

    private int rounds;

    @Override
    public String id() {
        return "F37";
    }

    @Override
    public String title() {
        return "rival claims of brokers while nodes fail";
    }

    @Override
    public void prepare(Stage stage) {
        LateNode.prepare(stage.cluster());
    }

    @Override
    public void strike(Round round) throws Exception {
        ClaimLoad load = ClaimLoad.start("claimed-" + ++rounds, round.cluster().nodes(), round.random());
        try (BrokerRound faults = new BrokerRound(round, load)) {
            faults.pauseLeader();
            faults.killLeaderAndInstallSnapshot(() -> {});
            faults.restartAll();
            faults.finish();
        }
        round.require(load.count(Write.class, Status.FENCED) > 0, "no write was fenced");
    }
}
