package io.tidemark.scenarios.safety;

/** How many messages the plug-in may deliver again. */
public enum Repeats {
    AT_MOST_STOCK("at most as many as stock"),
    /** Tidemark has the last commit, and the log is intact. */
    NONE("none with the plug-in"),
    /** The operator has asked for a replay. */
    AS_STOCK("the same replay on both sides");

    private final String expectation;

    Repeats(String expectation) {
        this.expectation = expectation;
    }

    String expectation() {
        return expectation;
    }

    boolean allows(int stock, int plugin) {
        return switch (this) {
            case AT_MOST_STOCK -> plugin <= stock;
            case NONE -> plugin == 0;
            case AS_STOCK -> stock > 0 && plugin == stock;
        };
    }
}
