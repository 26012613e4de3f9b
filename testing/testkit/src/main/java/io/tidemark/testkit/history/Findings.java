package io.tidemark.testkit.history;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the violations of one check. It keeps the one with the fewest operations, and among those the one that ended
 * first.
 */
final class Findings {

    private final String checker;
    private final History history;
    private Verdict.@Nullable Violation best;

    Findings(Class<?> checker, History history) {
        this.checker = checker.getSimpleName();
        this.history = history;
    }

    boolean isEmpty() {
        return best == null;
    }

    /** Records a violation and the operations that show it. An operation may be repeated, or be -1 for none. */
    void add(Rule rule, String explanation, int... operations) {
        List<Operation> window = Arrays.stream(operations)
                .filter(operation -> operation >= 0)
                .sorted()
                .distinct()
                .mapToObj(history::operation)
                .sorted((a, b) -> Long.compare(a.invokedNanos(), b.invokedNanos()))
                .toList();
        Verdict.Violation found = new Verdict.Violation(checker, rule, explanation, window);
        Verdict.Violation known = best;
        if (known == null
                || window.size() < known.window().size()
                || (window.size() == known.window().size() && end(found) < end(known))) {
            best = found;
        }
    }

    /** Returns the verdict. Call after the whole history has been checked. */
    Verdict verdict(long completedMin) {
        if (best != null) {
            return best;
        }
        long commits = history.completed(OperationKind.COMMIT);
        long queries = history.completed(OperationKind.QUERY);
        if (Math.min(commits, queries) < completedMin) {
            return unknown("only %d acknowledged commits and %d completed queries, expected at least %d of each"
                    .formatted(commits, queries, completedMin));
        }
        return new Verdict.Valid(checker, history.size());
    }

    Verdict unknown(String reason) {
        return new Verdict.Unknown(checker, reason);
    }

    /** Returns the latest return time among the window's operations that returned. */
    private static long end(Verdict.Violation violation) {
        return violation.window().stream()
                .mapToLong(Operation::returnedNanos)
                .filter(returned -> returned != Operation.NEVER)
                .max()
                .orElse(Operation.NEVER);
    }
}
