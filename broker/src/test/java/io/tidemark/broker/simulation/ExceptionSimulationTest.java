package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Lets each call into the broker throw while changes arrive. {@link SeedRun#seeds} selects the seeds. */
class ExceptionSimulationTest {
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();

    @Test
    void eachChangeIsAppliedOnceOrReportedForExactlyItsQueues() {
        List<Long> failing = SeedRun.seeds()
                .filter(seed -> violation(seed, null) != null)
                .boxed()
                .toList();

        System.out.println("Seeds with exceptions: " + counts + "; failing: " + failing.size());
        failing.forEach(seed -> System.out.println(
                "seed " + seed + ": " + ExceptionSimulation.Case.of(seed) + ": " + violation(seed, null)));
        assertThat(failing.stream().limit(1).map(this::describe)).isEmpty();
    }

    private @Nullable String violation(long seed, @Nullable List<String> trace) {
        ExceptionSimulation simulation = new ExceptionSimulation(ExceptionSimulation.Case.of(seed), trace);
        try {
            simulation.play();
        } catch (Violation e) {
            return e.getMessage();
        }
        String outcome =
                simulation.fault.thrown == 0 ? "not reached" : simulation.reported.isEmpty() ? "applied" : "reported";
        counts.merge(outcome, 1, Integer::sum);
        return null;
    }

    private String describe(long seed) {
        List<String> trace = new ArrayList<>(List.of("-Dtidemark.test.seed=" + seed));
        String violation = violation(seed, trace);
        return String.join("\n", trace) + "\n" + violation;
    }
}
