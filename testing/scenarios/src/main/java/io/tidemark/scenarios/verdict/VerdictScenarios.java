package io.tidemark.scenarios.verdict;

import io.tidemark.scenarios.duplicates.Failure;
import io.tidemark.scenarios.duplicates.GainFigure;
import io.tidemark.scenarios.duplicates.LiveFigure;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Workload;
import java.util.ArrayList;
import java.util.List;

/** The list of the scenarios that show that {@code tidemark brokers check} is right. */
public final class VerdictScenarios {

    private VerdictScenarios() {}

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>(List.of(
                new SlaveMistakes(
                        "verdict-mistakes",
                        List.of(
                                Mistake.WRONG_SECRET,
                                Mistake.WRONG_PORTS,
                                Mistake.OBSERVE_MODE,
                                Mistake.JAR_FORGOTTEN,
                                Mistake.MISSPELT_KEY)),
                new UncoveredGroups("exceptions-controller", true),
                new UncoveredGroups("exceptions-4.9.7", false),
                new UncoveredSettings(),
                new UnusableSettings(),
                new QuietMistakes(),
                new ReturningMaster(),
                new PlantedFailures(false),
                new PlantedFailures(true),
                new Releases(),
                new RenamedMembers(),
                new NewerRelease(),
                new LiveFigure(Failure.CONTROLLER),
                new LiveFigure(Failure.RESTART),
                new GainFigure("gain-restarted", Workload.PLAIN, Protocol.PULL, true),
                new GainFigure("gain-surviving", Workload.PLAIN, Protocol.PULL, false),
                new GainFigure("gain-pop", Workload.PLAIN, Protocol.POP, false),
                new GainFigure("gain-delayed", Workload.DELAYED, Protocol.PULL, false),
                new GainFigure("gain-timer", Workload.TIMER, Protocol.PULL, false),
                new GainFigure("gain-checked", Workload.CHECKED, Protocol.PULL, false)));
        all.addAll(HiddenRisks.all());
        return all;
    }
}
