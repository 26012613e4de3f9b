package io.tidemark.scenarios.catalog;

import io.tidemark.scenarios.clients.ClientScenarios;
import io.tidemark.scenarios.failures.FailureScenarios;
import io.tidemark.scenarios.lag.LagScenario;
import io.tidemark.scenarios.lag.ManualScenario;
import io.tidemark.scenarios.month.OrdinaryMonth;
import io.tidemark.scenarios.operations.BatchDeletes;
import io.tidemark.scenarios.operations.BrokerTls;
import io.tidemark.scenarios.operations.Operations;
import io.tidemark.scenarios.operations.RecordedResets;
import io.tidemark.scenarios.operations.StaticTopic;
import io.tidemark.scenarios.outages.TidemarkOutage;
import io.tidemark.scenarios.playground.PlaygroundTour;
import io.tidemark.scenarios.progress.ProgressScenario;
import io.tidemark.scenarios.replicated.ReplicatedScenarios;
import io.tidemark.scenarios.resets.ResetScenarios;
import io.tidemark.scenarios.restarts.Observe;
import io.tidemark.scenarios.restarts.Redelivery;
import io.tidemark.scenarios.restarts.Restart;
import io.tidemark.scenarios.restarts.StoreFaults;
import io.tidemark.scenarios.restarts.WorkloadRestart;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.safety.DelayLevels;
import io.tidemark.scenarios.safety.ElectionScenario;
import io.tidemark.scenarios.safety.Repeats;
import io.tidemark.scenarios.safety.SafetyScenarios;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.saves.SaveScenarios;
import io.tidemark.scenarios.site.EarlierGuide;
import io.tidemark.scenarios.site.GetStarted;
import io.tidemark.scenarios.site.SiteAddresses;
import io.tidemark.scenarios.site.SiteUnderSystemd;
import io.tidemark.scenarios.site.Troubleshooting;
import io.tidemark.scenarios.survivor.SurvivorScenarios;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.verdict.VerdictScenarios;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The list of all scenarios. */
public final class ScenarioCatalog {

    private ScenarioCatalog() {}

    /** Returns the scenarios of {@code run all}, in their order. */
    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        for (Platform platform : Platform.values()) {
            all.add(new Restart(platform));
            all.add(new Operations(platform));
        }
        all.add(new Redelivery(Protocol.POP));
        all.add(new Redelivery(Protocol.GRPC));
        all.addAll(ClientScenarios.all());
        all.add(StaticTopic.scenario());
        all.add(new BatchDeletes());
        for (Platform platform : List.of(Platform.V4_9, Platform.V5_5_1)) {
            all.add(new RecordedResets(platform, false));
            all.add(new RecordedResets(platform, true));
        }
        all.add(new StoreFaults());
        all.add(new TidemarkOutage());
        all.addAll(LagScenario.all());
        all.addAll(ManualScenario.all());
        all.add(new BrokerTls());
        all.add(new GetStarted());
        all.add(new GetStarted.WithoutCopies());
        all.add(new GetStarted.Pilot());
        all.add(new EarlierGuide());
        all.add(new SiteAddresses());
        all.add(new SiteUnderSystemd());
        all.add(new Troubleshooting());
        all.add(new PlaygroundTour());
        all.addAll(ReplicatedScenarios.all());
        all.add(controllerFailover(Distribution.V5_5_1));
        all.addAll(SafetyScenarios.all());
        all.addAll(FailureScenarios.all());
        all.addAll(ResetScenarios.all());
        all.addAll(SaveScenarios.all());
        all.addAll(SurvivorScenarios.all());
        all.addAll(VerdictScenarios.all());
        all.addAll(delayed());
        all.add(new Observe());
        // The four seeds give the second broker each of its roles.
        all.add(new OrdinaryMonth(Distribution.V5_5_1, 0));
        all.add(new OrdinaryMonth(Distribution.V5_5_1, 2));
        all.add(new OrdinaryMonth(Distribution.V5_3, 3));
        all.add(new OrdinaryMonth(Distribution.V4_9, 1));
        return all;
    }

    /** Returns the scenarios of {@code run delayed}: delayed, retried, timer and transactional messages. */
    public static List<Scenario> delayed() {
        return Stream.of(
                        WorkloadRestart.all(), ReplicatedScenarios.delayed(), DelayLevels.all(), ProgressScenario.all())
                .flatMap(List::stream)
                .toList();
    }

    /** The group advances just after the slave has copied its offsets, so only Tidemark has the progress. */
    private static Scenario controllerFailover(Distribution release) {
        return new ElectionScenario(
                "controller-" + release.version(),
                "RocketMQ " + release.version() + " in controller mode: the master is killed between two copies",
                Repeats.NONE,
                release,
                (trial, pair) -> {
                    pair.begin(Trial.EARLY);
                    pair.awaitOffsetCopy();
                    trial.advance(pair.master(), Trial.LATE);
                    return trial.finish(pair.failOver());
                });
    }
}
