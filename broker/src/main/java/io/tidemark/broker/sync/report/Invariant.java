package io.tidemark.broker.sync.report;

import org.jspecify.annotations.Nullable;

/**
 * The rules that the plug-in checks as it runs. docs/internals/broker-plugin.md lists them by number. A broken one is an internal
 * error, which detaches the plug-in and leaves a stock broker.
 */
public enum Invariant {
    PROVEN_LOG(1, "no offset is taken from another log"),
    PASSIVE_OBSERVER(2, "an observer changes no offset"),
    SAFE_LOG(3, "an offset is published only with a checkpoint that covers it"),
    MERGE_FIRST(4, "a master publishes only after a merge");

    private final int number;
    private final String rule;

    Invariant(int number, String rule) {
        this.number = number;
        this.rule = rule;
    }

    public void check(boolean holds) {
        if (!holds) {
            throw broken();
        }
    }

    public <T> T require(@Nullable T value) {
        if (value == null) {
            throw broken();
        }
        return value;
    }

    private IllegalStateException broken() {
        return new IllegalStateException("invariant " + number + " is broken: " + rule);
    }
}
