package io.tidemark.broker.simulation;

import io.tidemark.testkit.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The result of playing a range of seeds, on all processors. */
final class SeedRun {
    /** The gate for {@link Coverage#requiredPercent}. */
    private static final int REQUIRED_PERCENT_MIN = 83;

    private static final int EXAMPLES_MAX = 5;
    private static final int DEFAULT_SEEDS = 1_000;
    private static final int SAMPLE_SEEDS = 100;

    /** The standard deviation of that share in the default number of seeds, whose starts are not independent. */
    private static final double PERCENT_DEVIATION = 1.5;

    final Coverage coverage = new Coverage();

    /** The failing seeds in ascending order. */
    private final List<Failure> failures = new ArrayList<>();

    private record Failure(long seed, Violation.Kind violation, Script minimal) {
        Optional<Coincidence> kind() {
            return Coincidence.of(minimal, violation);
        }
    }

    private long seeds;

    static SeedRun ofProperties() {
        return ofProperties(seed -> Script.of(seed, Setup.Bug.NONE));
    }

    static SeedRun ofProperties(LongFunction<Script> scripts) {
        return seeds().collect(SeedRun::new, (run, seed) -> run.play(seed, scripts.apply(seed)), SeedRun::add);
    }

    /** Returns the seeds that the properties {@code tidemark.test.seed}, or {@code firstSeed} and {@code seeds}, select. */
    static LongStream seeds() {
        Long only = Long.getLong("tidemark.test.seed");
        long first = only != null ? only : Long.getLong("tidemark.test.firstSeed", 0);
        long count = only != null
                ? 1
                : Long.getLong("tidemark.test.seeds", Effort.isThorough() ? DEFAULT_SEEDS : SAMPLE_SEEDS);
        return LongStream.range(first, first + count).parallel();
    }

    /** Prints the result of {@link #ofProperties}, and exits with code 1 unless it passes. */
    public static void main(String[] arguments) {
        SeedRun run = ofProperties();
        System.out.print(run.examples() + run);
        System.exit(run.hasFewEnoughFailures() && run.coversEnough() ? 0 : 1);
    }

    private void play(long seed, Script script) {
        Simulation simulation = new Simulation(script.setup(), null);
        try {
            script.violation(simulation)
                    .ifPresent(violation -> failures.add(
                            new Failure(seed, violation.kind, script.minimizer().simplify())));
        } catch (RuntimeException e) {
            throw new IllegalStateException("-Dtidemark.test.seed=" + seed + " throws", e);
        }
        coverage.add(simulation.world.oracle.coverage);
        seeds++;
    }

    private void add(SeedRun later) {
        seeds += later.seeds;
        coverage.add(later.coverage);
        failures.addAll(later.failures);
    }

    boolean hasFewEnoughFailures() {
        return unexcused().isEmpty();
    }

    /** The default seeds must all pass, and so must one that is replayed. */
    private List<Failure> unexcused() {
        return failures.stream()
                .filter(failure -> seeds == 1
                        || failure.seed < DEFAULT_SEEDS
                        || failure.kind()
                                .filter(kind -> kind.allows(count(kind), seeds))
                                .isEmpty())
                .toList();
    }

    private int count(Coincidence kind) {
        return (int) failures.stream()
                .filter(failure -> failure.kind().equals(Optional.of(kind)))
                .count();
    }

    /** Whether the oracle has required protection often enough, within two standard deviations of the sample. */
    boolean coversEnough() {
        return seeds < DEFAULT_SEEDS
                || coverage.requiredPercent()
                        >= REQUIRED_PERCENT_MIN - 2 * PERCENT_DEVIATION * Math.sqrt((double) DEFAULT_SEEDS / seeds);
    }

    /** Returns the first seeds that fail the run as minimal scripts, with their traces. */
    String examples() {
        return unexcused().stream()
                .limit(EXAMPLES_MAX)
                .map(failure -> ScriptText.format("-Dtidemark.test.seed=" + failure.seed, failure.minimal) + "\n"
                        + failure.minimal.describe() + "\n\n")
                .collect(Collectors.joining());
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(coverage.toString());
        failures.forEach(failure -> text.append("seed %d: %s after %s%n"
                .formatted(
                        failure.seed,
                        failure.violation,
                        failure.kind().map(Coincidence::name).orElse("no known coincidence"))));
        return text.append("%d of %d seeds failed, and %d of them fail the run%n"
                        .formatted(failures.size(), seeds, unexcused().size()))
                .toString();
    }
}
