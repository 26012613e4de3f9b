package io.tidemark.broker.sync.master;

import java.io.IOException;

/** One state of an {@link Attachment}. docs/internals/broker-plugin.md has the diagram. */
interface Phase {
    /** Does the next piece of work, and returns the pause after it in milliseconds. */
    long step() throws IOException;

    /** Returns the number of changed positions that Tidemark lacks. Compares the whole table. */
    int countBacklog();

    /** Reports an internal error. The step may have been left half done, so the next merge must not rely on it. Is repeated if it throws. */
    default void failed() {}

    /** Reports that a request has failed. */
    default void interrupted() {}

    default void finish(boolean flush) {}
}
