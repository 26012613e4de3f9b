package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.run.Scenario;
import java.util.List;
import java.util.stream.Stream;

/** The list of the scenarios that show that the plug-in is never worse than stock. */
public final class SafetyScenarios {

    private SafetyScenarios() {}

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        return Stream.of(
                        WrongStores.all(),
                        ReplacedStores.all(),
                        ReplacedFiles.all(),
                        NameClashes.all(),
                        TidemarkFaults.all(),
                        WaitingClients.all(),
                        Resets.all(),
                        BrokerVariants.all(),
                        SlaveFaults.all(),
                        RestartedSlave.all(),
                        MixedReleases.all())
                .<Scenario>flatMap(List::stream)
                .toList();
    }
}
