package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.util.function.Supplier;

/** A {@link SafetyScenario} whose script gets an {@link ElectedPair}. */
public record ElectionScenario(
        String name,
        String description,
        Repeats repeats,
        Distribution release,
        Supplier<Build> nodes,
        int nodeCount,
        Script script)
        implements Scenario {

    /** The events on one side. The pair has not been started. */
    public interface Script {
        Received run(Trial trial, ElectedPair pair) throws Exception;
    }

    /** Creates a scenario with one Tidemark node. */
    public ElectionScenario(String name, String description, Repeats repeats, Distribution release, Script script) {
        this(name, description, repeats, release, Build::current, 1, script);
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.withDefaultIntervals(release);
        stage.start(nodes.get(), nodeCount, release, controller.nameServerSettings());
        SafetyScenario.compare(stage.report(), name, repeats, stage.sideBySide(side -> {
            Trial trial = new Trial(side);
            return script.run(trial, new ElectedPair(trial, controller));
        }));
    }
}
