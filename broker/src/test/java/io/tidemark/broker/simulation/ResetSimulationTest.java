package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs random scripts of resets and running consumers. {@link SeedRun#seeds} selects the seeds. */
class ResetSimulationTest {
    private static final long SEEDS_PER_BUG_MAX = 2_000;
    private static final int EXAMPLES_MAX = 3;
    private static final int SEEDS_PER_SHARED_QUEUE_MIN = 1_000;

    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();

    @Test
    void eachResetIsFollowedOnceOrReported() {
        List<Long> failing = SeedRun.seeds().filter(this::fails).boxed().toList();
        System.out.println("Resets of positions: " + counts + "; failing seeds: " + failing);

        assertThat(failing.stream().limit(EXAMPLES_MAX).map(ResetSimulationTest::describe))
                .isEmpty();
        assertThat(counts.getOrDefault(ResetExemption.SHARED_QUEUE.name(), 0).longValue())
                .isLessThanOrEqualTo(1 + SeedRun.seeds().count() / SEEDS_PER_SHARED_QUEUE_MIN);
    }

    private boolean fails(long seed) {
        ResetScript script = ResetScript.of(seed, ResetSetup.Bug.NONE);
        ResetSimulation simulation = new ResetSimulation(script.setup(), null);
        boolean fails = script.violation(simulation).isPresent();
        counts.merge("followed", simulation.oracle.followed, Integer::sum);
        counts.merge("reported", simulation.oracle.reported, Integer::sum);
        simulation.oracle.exemptions.forEach((exemption, count) -> counts.merge(exemption.name(), count, Integer::sum));
        return fails;
    }

    private static String describe(long seed) {
        return "-Dtidemark.test.seed=" + seed + "\n"
                + ResetScript.of(seed, ResetSetup.Bug.NONE).minimal().describe();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("slow")
    void aSeededBugIsFoundAndReducedToAFewSteps(ResetSetup.Bug bug) {
        Optional<ResetScript> failing = LongStream.range(0, SEEDS_PER_BUG_MAX)
                .mapToObj(seed -> ResetScript.of(seed, bug))
                .filter(script -> script.failure().isPresent())
                .findFirst();

        assertThat(failing).isPresent();
        ResetScript minimal = failing.orElseThrow().minimal();
        assertThat(minimal.steps()).hasSizeLessThan(12);
        assertThat(minimal.with(ResetSetup.Bug.NONE).failure()).isEmpty();
    }
}
