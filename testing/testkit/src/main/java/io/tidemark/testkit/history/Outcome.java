package io.tidemark.testkit.history;

/** What a client knows of an operation when it has ended. */
public enum Outcome {
    /** The operation succeeded. That includes a query that found nothing. */
    OK,
    /** A definite error: a commit was not applied and never will be. */
    REFUSED,
    /**
     * The outcome is unknown, or the run ended first. A commit may be applied once, at any time after it began, or never. The
     * checkers therefore treat it as never ending, whenever its client gave up.
     */
    UNKNOWN
}
