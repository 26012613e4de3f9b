package io.tidemark.scenarios.catalog;

import io.tidemark.scenarios.replicated.ReplicatedScenarios;
import io.tidemark.scenarios.run.Scenario;
import java.util.ArrayList;
import java.util.List;

/** The list of all scenarios. */
public final class ScenarioCatalog {

    private ScenarioCatalog() {}

    /** Returns the scenarios of {@code run all}, in their order. */
    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        for (Platform platform : Platform.values()) {
            all.add(new Restart(platform));
        }
        all.addAll(ReplicatedScenarios.all());
        return all;
    }
}
