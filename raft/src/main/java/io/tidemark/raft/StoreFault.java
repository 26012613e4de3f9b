package io.tidemark.raft;

/**
 * A fatal error of the store. JRaft never recovers from its error state, so the process must exit.
 *
 * @param remark what failed and what to do, for the log
 * @param healedByRestart whether an automatic restart can fix it; otherwise an operator must act
 */
public record StoreFault(String remark, boolean healedByRestart, Throwable cause) {}
