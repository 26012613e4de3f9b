package io.tidemark.scenarios.catalog;

import io.tidemark.scenarios.lag.LagScenario;
import io.tidemark.scenarios.replicated.ReplicatedScenarios;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.safety.SafetyScenarios;
import io.tidemark.scenarios.traffic.Protocol;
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
            all.add(new Operations(platform));
        }
        all.add(new Redelivery(Protocol.POP));
        all.add(new Redelivery(Protocol.GRPC));
        all.add(new StoreFaults());
        all.add(new TidemarkOutage());
        all.addAll(LagScenario.all());
        all.addAll(ReplicatedScenarios.all());
        all.addAll(SafetyScenarios.all());
        return all;
    }
}
