package io.tidemark.failover.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The result of all rounds of one fault.
 *
 * @param skipped why it was not run; empty if it was
 * @param rounds the rounds that were run; a failed round is the last
 * @param excused the limits of the whole fault that were missed, in a run that does not check time limits
 * @param failures the failures of the whole fault; each round has its own
 */
public record FaultResult(
        String id,
        String title,
        String skipped,
        List<RoundResult> rounds,
        List<String> excused,
        List<String> failures) {

    public FaultResult {
        rounds = List.copyOf(rounds);
        excused = List.copyOf(excused);
        failures = List.copyOf(failures);
    }

    /** Returns the result of a fault that this machine cannot inject. */
    static FaultResult skipped(Fault fault, String why) {
        return new FaultResult(fault.id(), fault.title(), why, List.of(), List.of(), List.of());
    }

    /** Returns the result of a fault that an unexpected error ended after these rounds. */
    static FaultResult brokenOff(Fault fault, List<RoundResult> rounds, String why) {
        return new FaultResult(fault.id(), fault.title(), "", rounds, List.of(), List.of(why));
    }

    /** Returns the result of these rounds, and optionally checks the fault's limits on gaps and slowdown. */
    static FaultResult of(Fault fault, List<RoundResult> rounds, boolean judgesTime) {
        List<String> none = List.of();
        List<String> unkept = new FaultResult(fault.id(), fault.title(), "", rounds, none, none).unkeptLimits(fault);
        return judgesTime
                ? new FaultResult(fault.id(), fault.title(), "", rounds, none, unkept)
                : new FaultResult(fault.id(), fault.title(), "", rounds, unkept, none);
    }

    private List<String> unkeptLimits(Fault fault) {
        List<String> unkept = new ArrayList<>();
        fault.gapLimit().ifPresent(limit -> {
            judge("p50", gapMillis(0.5), limit.p50().toMillis(), unkept);
            judge("p99", gapMillis(0.99), limit.p99().toMillis(), unkept);
            judge("maximum", gapMillis(1), limit.max().toMillis(), unkept);
        });
        if (slowdown() == 0 && Double.isFinite(fault.slowdownMax())) {
            unkept.add("the slowdown is not known: no commit was acknowledged before the fault, or none during it");
        } else if (slowdown() > fault.slowdownMax()) {
            unkept.add(String.format(
                    Locale.ROOT, "slowdown %.2f, expected at most %.2f", slowdown(), fault.slowdownMax()));
        }
        return unkept;
    }

    private static void judge(String name, double millis, long limit, List<String> unkept) {
        if (millis > limit) {
            unkept.add(String.format(Locale.ROOT, "gap %s %.0f ms, expected at most %d ms", name, millis, limit));
        }
    }

    /** Whether it was skipped. */
    public boolean isSkipped() {
        return !skipped.isEmpty();
    }

    /** Returns whether nothing failed. That is true for a skipped fault. */
    public boolean isGood() {
        return failures.isEmpty() && rounds.stream().allMatch(RoundResult::isGood);
    }

    /** Returns the number of operations that were checked. */
    public long operations() {
        return rounds.stream().mapToLong(RoundResult::operations).sum();
    }

    /** Returns a quantile of the rounds' gaps by nearest rank, or 0 if there are no rounds. */
    public double gapMillis(double quantile) {
        return Quantile.of(rounds.stream().mapToDouble(RoundResult::gapMillis), quantile);
    }

    /** The median of {@link RoundResult#slowdown}: a single round's 99th percentile is a few dozen commits, and mostly chance. */
    public double slowdown() {
        return Quantile.of(rounds.stream().mapToDouble(RoundResult::slowdown).filter(known -> known > 0), 0.5);
    }

    /** Returns all failures, those of rounds first. */
    public List<String> allFailures() {
        return all(RoundResult::failures, failures);
    }

    /** Returns all missed limits that were not enforced, those of rounds first. */
    public List<String> allExcused() {
        return all(RoundResult::excused, excused);
    }

    private List<String> all(Function<RoundResult, List<String>> ofRound, List<String> ofFault) {
        List<String> all = new ArrayList<>();
        for (RoundResult round : rounds) {
            ofRound.apply(round).forEach(line -> all.add("round %d: %s".formatted(round.number(), line)));
        }
        all.addAll(ofFault);
        return all;
    }
}
