package io.tidemark.testkit.history;

import java.util.List;

/** A checker's result for a history. Only {@link Valid} lets a run pass. */
public sealed interface Verdict {

    /** Returns the checker's name. */
    String checker();

    /** Returns the verdict as one line of text. A violation's operations follow on further lines. */
    String text();

    /** No rule is broken, as far as this checker can see. */
    record Valid(String checker, long operations) implements Verdict {

        @Override
        public String text() {
            return "%s: VALID, %d operations".formatted(checker, operations);
        }
    }

    /**
     * A rule is broken.
     *
     * @param explanation what was seen, in one sentence
     * @param window the operations that show it, and no others, in the order in which they began; empty if the
     *     explanation lists them
     */
    record Violation(String checker, Rule rule, String explanation, List<Operation> window) implements Verdict {

        public Violation {
            window = List.copyOf(window);
        }

        @Override
        public String text() {
            return "%s: VIOLATION of %s (%s): %s%n%s"
                    .formatted(checker, rule, rule.says(), explanation, window.isEmpty() ? "" : WindowText.of(window));
        }
    }

    /** The checker cannot decide. The run then fails. */
    record Unknown(String checker, String reason) implements Verdict {

        @Override
        public String text() {
            return "%s: UNKNOWN, %s".formatted(checker, reason);
        }
    }
}
