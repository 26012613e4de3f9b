package io.tidemark.broker.sync.report;

/** The rules that the plug-in checks as it runs. A broken one is an internal error, which leaves a stock broker. */
public final class Invariant {

    private Invariant() {}

    public static void check(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalStateException("an invariant is broken: " + rule);
        }
    }
}
