package io.tidemark.testkit;

/** How much a test does whose cost grows with its seeds or fixtures. */
public final class Effort {

    private Effort() {}

    /** Whether to use all of them, as in Maven's profile {@code slow} and outside Maven. Otherwise a sample will do. */
    public static boolean isThorough() {
        return Boolean.parseBoolean(System.getProperty("tidemark.test.thorough", "true"));
    }
}
