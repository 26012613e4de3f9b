package io.tidemark.failover.history.broker;

import io.tidemark.testkit.history.Verdict;

/** Checks the finished history of one broker. */
public interface BrokerChecker {

    /** Returns the verdict, with the first violation if there are several. */
    Verdict check(BrokerHistory history);
}
