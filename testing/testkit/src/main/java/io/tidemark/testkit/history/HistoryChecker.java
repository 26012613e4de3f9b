package io.tidemark.testkit.history;

/** Checks a whole history after its recording has ended. */
public interface HistoryChecker {

    /** Returns the verdict on the history. */
    Verdict check(History history);
}
