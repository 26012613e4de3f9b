package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.mistakes.NameClashes;
import io.tidemark.scenarios.mistakes.ReplacedFiles;
import io.tidemark.scenarios.mistakes.ReplacedStores;
import io.tidemark.scenarios.mistakes.WrongStores;
import io.tidemark.scenarios.outages.TidemarkFaults;
import io.tidemark.scenarios.outages.WaitingClients;
import io.tidemark.scenarios.resets.Resets;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.switchovers.RestartedSlave;
import io.tidemark.scenarios.switchovers.SlaveFaults;
import io.tidemark.scenarios.variants.BrokerVariants;
import io.tidemark.scenarios.variants.MixedReleases;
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
