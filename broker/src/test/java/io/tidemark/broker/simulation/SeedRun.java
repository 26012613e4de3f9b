package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The result of playing a range of seeds, on all processors. */
final class SeedRun {
    /** The gate for {@link Coverage#requiredPercent}. */
    private static final int REQUIRED_PERCENT_MIN = 83;

    private static final int DEFAULT_SEEDS = 1_000;

    /** How many of 10,000 seeds may fail without being worse than stock. The default seeds must all pass. */
    private static final int OTHER_FAILURES_MAX = 8;

    final Coverage coverage = new Coverage();

    /** The failing seeds in ascending order, by the kind of their first violation. */
    final Map<Violation.Kind, List<Long>> failures = new EnumMap<>(Violation.Kind.class);

    private long seeds;

    /** Plays the seeds that the properties {@code tidemark.test.seed}, or {@code firstSeed} and {@code seeds}, select. */
    static SeedRun ofProperties() {
        Long only = Long.getLong("tidemark.test.seed");
        long first = only != null ? only : Long.getLong("tidemark.test.firstSeed", 0);
        long count = only != null ? 1 : Long.getLong("tidemark.test.seeds", DEFAULT_SEEDS);
        return LongStream.range(first, first + count).parallel().collect(SeedRun::new, SeedRun::play, SeedRun::add);
    }

    /** Prints the result of {@link #ofProperties}, and exits with code 1 unless it passes. */
    public static void main(String[] arguments) {
        SeedRun run = ofProperties();
        System.out.print(run.examples() + run);
        System.exit(run.hasFewEnoughFailures() && run.coversEnough() ? 0 : 1);
    }

    private void play(long seed) {
        Script script = Script.of(seed, Setup.Bug.NONE);
        Simulation simulation = new Simulation(script.setup(), null);
        try {
            script.violation(simulation)
                    .ifPresent(violation -> failing(violation.kind).add(seed));
        } catch (RuntimeException e) {
            throw new IllegalStateException("-Dtidemark.test.seed=" + seed + " throws", e);
        }
        coverage.add(simulation.world.oracle.coverage);
        seeds++;
    }

    private List<Long> failing(Violation.Kind kind) {
        return failures.computeIfAbsent(kind, key -> new ArrayList<>());
    }

    private void add(SeedRun later) {
        seeds += later.seeds;
        coverage.add(later.coverage);
        later.failures.forEach((kind, failed) -> failing(kind).addAll(failed));
    }

    boolean hasFewEnoughFailures() {
        return areFewEnough(failures, seeds);
    }

    static boolean areFewEnough(Map<Violation.Kind, List<Long>> failures, long seeds) {
        long failed = failures.values().stream().mapToLong(List::size).sum();
        return failures.keySet().stream().allMatch(Violation.Kind::isNoWorseThanStock)
                && failed * 10_000 <= OTHER_FAILURES_MAX * seeds;
    }

    /** Whether the oracle has required protection often enough. The share of a few seeds means nothing. */
    boolean coversEnough() {
        return seeds < DEFAULT_SEEDS || coverage.requiredPercent() >= REQUIRED_PERCENT_MIN;
    }

    /** Returns the first failure of each kind as a minimal script, with its trace. */
    String examples() {
        return failures.values().stream().map(failed -> example(failed.get(0))).collect(Collectors.joining());
    }

    private static String example(long seed) {
        Script script = Script.of(seed, Setup.Bug.NONE).minimizer().simplify();
        return ScriptText.format("-Dtidemark.test.seed=" + seed, script) + "\n" + script.describe() + "\n\n";
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(coverage.toString());
        failures.forEach((kind, failed) -> text.append("%s: %d seeds %s%n".formatted(kind, failed.size(), failed)));
        int failed = failures.values().stream().mapToInt(List::size).sum();
        return text.append("%d of %d seeds failed%n".formatted(failed, seeds)).toString();
    }
}
