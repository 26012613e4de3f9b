package io.tidemark.failover.run;

import java.util.List;

/**
 * The result of one round. All times are durations, or milliseconds since the round's clients began.
 *
 * @param number counted from 1
 * @param operations the number of operations that were checked
 * @param gapMillis the longest time without an acknowledged commit, from the start of the fault on
 * @param slowdown the p99 latency of commits during the fault, divided by that before it; 0 if unknown
 * @param injuredMillis when the fault began; {@code healedMillis} is when it ended
 * @param equalMillis how long the replicas took to be equal after the last operation
 * @param commits the commits acknowledged in each tenth of a second
 * @param proofs evidence that the fault took effect
 * @param excused limits that were missed but not enforced, because the machine may have been busy
 * @param failures the failed checks; the round passes if there are none
 */
public record RoundResult(
        int number,
        long seed,
        long operations,
        double gapMillis,
        double slowdown,
        double injuredMillis,
        double healedMillis,
        double equalMillis,
        List<Integer> commits,
        List<String> proofs,
        List<String> excused,
        List<String> failures) {

    public RoundResult {
        commits = List.copyOf(commits);
        proofs = List.copyOf(proofs);
        excused = List.copyOf(excused);
        failures = List.copyOf(failures);
    }

    /** Returns whether all checks passed. */
    public boolean isGood() {
        return failures.isEmpty();
    }
}
