package io.tidemark.core.founding;

import java.io.IOException;

/** A planned bootstrap of a new cluster. Closing it unlocks the node's directory. Not thread-safe. */
public interface Founding extends AutoCloseable {

    /** Returns the plan, including any reason why it cannot be executed. */
    FoundingPlan plan();

    /**
     * Bootstraps the cluster, so that the node next starts as its only voter. The directory's previous content is kept
     * under other names. The new data is read back and verified against the plan's table hash. An interrupted bootstrap
     * either leaves the directory unchanged, or is completed by the next attempt or node start.
     *
     * @return the new cluster's id
     */
    String carryOut() throws IOException;

    @Override
    void close();
}
