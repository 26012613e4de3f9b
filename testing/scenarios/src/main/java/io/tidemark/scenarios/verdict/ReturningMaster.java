package io.tidemark.scenarios.verdict;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.progress.ProgressScenario;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A killed master returns as the slave of its successor, whose log has grown meanwhile. */
final class ReturningMaster implements Scenario {

    @Override
    public String name() {
        return "returning-master";
    }

    @Override
    public String description() {
        return "an old master returns as a slave, and the verdict is never UNPROTECTED";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.withDefaultIntervals(Distribution.V5_3);
        controller.startStage(stage);
        Trial trial = new Trial(stage.side(BrokerKind.PLUGIN));
        trial.side().setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        ElectedPair pair = new ElectedPair(trial, controller);
        VerdictWatch verdicts = new VerdictWatch(stage.tidemark(), pair.master().name());
        // RocketMQ 5.3 deletes no topic without its timers.
        List.of(pair.first(), pair.second()).forEach(ProgressScenario::enableTimers);
        pair.begin(Trial.EARLY);
        verdicts.awaitProtected(List.of(pair.master(), pair.slave()));

        Broker successor = pair.failOver();
        successor.awaitAttachedIfConfigured();
        // A deletion ends the checkpoints that both logs share, as the expiry of old messages does.
        trial.sendUnrelated(successor);
        successor.admin().createTopic("deleted", 1);
        successor.admin().deleteTopic("deleted");
        trial.checkpointUnrelated(successor);
        trial.advance(successor, Trial.LATE);
        verdicts.await("vanished", verdict -> verdict.kind().equals("vanished"));

        pair.slave().launch();
        Set<String> seen = watchUntilProtected(verdicts);
        stage.report()
                .require(
                        "no verdict is UNPROTECTED: " + seen,
                        seen.stream().noneMatch(each -> each.startsWith("UNPROTECTED")));
        stage.report().require("the broker is protected again", seen.contains("PROTECTED"));
    }

    private static Set<String> watchUntilProtected(VerdictWatch verdicts)
            throws TidemarkException, InterruptedException {
        Set<String> seen = new LinkedHashSet<>();
        Instant deadline = Instant.now().plus(ClusterNode.PATIENCE);
        for (int protectedPolls = 0; protectedPolls < 70 && Instant.now().isBefore(deadline); Thread.sleep(100)) {
            BrokerVerdict verdict = verdicts.read();
            seen.add((verdict.verdict() + " " + verdict.kind()).strip());
            protectedPolls = verdict.verdict() == Verdict.PROTECTED ? protectedPolls + 1 : 0;
        }
        return seen;
    }
}
