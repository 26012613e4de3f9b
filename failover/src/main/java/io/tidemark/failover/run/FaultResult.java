package io.tidemark.failover.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What became of all rounds of one fault.
 *
 * @param skipped why it was not run; empty when it was
 * @param rounds those that were run; a failed one is the last
 * @param failures of the fault as a whole; those of rounds stand there
 */
public record FaultResult(String id, String title, String skipped, List<RoundResult> rounds, List<String> failures) {

    public FaultResult {
        rounds = List.copyOf(rounds);
        failures = List.copyOf(failures);
    }

    /** A fault that this machine cannot bring about. */
    static FaultResult skipped(Fault fault, String why) {
        return new FaultResult(fault.id(), fault.title(), why, List.of(), List.of());
    }

    /** A fault that something else than a check has ended, after these rounds. */
    static FaultResult brokenOff(Fault fault, List<RoundResult> rounds, String why) {
        return new FaultResult(fault.id(), fault.title(), "", rounds, List.of(why));
    }

    /** The result of these rounds, with the fault's limits on gaps and slowdown judged if asked for. */
    static FaultResult of(Fault fault, List<RoundResult> rounds, boolean judgesTime) {
        FaultResult result = new FaultResult(fault.id(), fault.title(), "", rounds, List.of());
        if (!judgesTime) {
            return result;
        }
        List<String> failures = new ArrayList<>();
        fault.gapLimit().ifPresent(limit -> {
            judge("p50", result.gapMillis(0.5), limit.p50().toMillis(), failures);
            judge("p99", result.gapMillis(0.99), limit.p99().toMillis(), failures);
            judge("maximum", result.gapMillis(1), limit.max().toMillis(), failures);
        });
        if (result.slowdown() == 0 && Double.isFinite(fault.slowdownMax())) {
            failures.add("the slowdown is not known: no commit was acknowledged before the injury, or none during it");
        } else if (result.slowdown() > fault.slowdownMax()) {
            failures.add(String.format(
                    Locale.ROOT, "slowdown %.2f, expected at most %.2f", result.slowdown(), fault.slowdownMax()));
        }
        return new FaultResult(fault.id(), fault.title(), "", rounds, failures);
    }

    private static void judge(String name, double millis, long limit, List<String> failures) {
        if (millis > limit) {
            failures.add(String.format(Locale.ROOT, "gap %s %.0f ms, expected at most %d ms", name, millis, limit));
        }
    }

    /** Whether it was skipped. */
    public boolean isSkipped() {
        return !skipped.isEmpty();
    }

    /** Whether nothing failed; also of what was skipped. */
    public boolean isGood() {
        return failures.isEmpty() && rounds.stream().allMatch(RoundResult::isGood);
    }

    /** How many operations were judged. */
    public long operations() {
        return rounds.stream().mapToLong(RoundResult::operations).sum();
    }

    /** The gap that so many of the rounds did not exceed, by the nearest rank; 0 when there are no rounds. */
    public double gapMillis(double quantile) {
        return Quantile.of(rounds.stream().mapToDouble(RoundResult::gapMillis), quantile);
    }

    /** The median of {@link RoundResult#slowdown}: a single round's 99th percentile is a few dozen commits, and mostly chance. */
    public double slowdown() {
        return Quantile.of(rounds.stream().mapToDouble(RoundResult::slowdown).filter(known -> known > 0), 0.5);
    }

    /** All that failed, rounds first. */
    public List<String> allFailures() {
        List<String> all = new ArrayList<>();
        for (RoundResult round : rounds) {
            round.failures().forEach(failure -> all.add("round %d: %s".formatted(round.number(), failure)));
        }
        all.addAll(failures);
        return all;
    }
}
