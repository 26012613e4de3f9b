package io.tidemark.scenarios.saves;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import java.util.List;

/** The list of the scenarios that show that the plug-in recognizes the broker's own saves. */
public final class SaveScenarios {

    private SaveScenarios() {}

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        return List.of(
                new ContainerRestart(),
                new KillsDuringSaves(Distribution.V4_9),
                new KillsDuringSaves(Distribution.V5_1),
                new KillsDuringSaves(Distribution.V5_3),
                new KillsDuringSaves(Distribution.V5_5_1));
    }
}
