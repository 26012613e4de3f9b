package io.tidemark.failover.history.broker;

import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the first violation that a checker finds, because later ones are usually its consequences. */
final class FirstFinding {

    private final String checker;
    private final BrokerHistory history;
    private @Nullable Verdict violation;
    private @Nullable Verdict unknown;

    FirstFinding(Class<? extends BrokerChecker> checker, BrokerHistory history) {
        this.checker = checker.getSimpleName();
        this.history = history;
    }

    /** Reports a broken rule, with the operations that demonstrate it. */
    void violation(Rule rule, String explanation, List<BrokerOperation> evidence) {
        if (violation == null) {
            StringBuilder text = new StringBuilder(explanation);
            evidence.forEach(operation ->
                    text.append(System.lineSeparator()).append("  ").append(operation.summary()));
            violation = new Verdict.Violation(checker, rule, text.toString(), List.of());
        }
    }

    /** Makes the verdict unknown unless the history has what the check needs. A violation takes precedence. */
    void needs(boolean present, String what) {
        if (!present && unknown == null) {
            unknown = new Verdict.Unknown(checker, "the history lacks " + what);
        }
    }

    Verdict verdict() {
        if (violation != null) {
            return violation;
        }
        return unknown != null
                ? unknown
                : new Verdict.Valid(checker, history.operations().size());
    }
}
