package io.tidemark.table.stopped;

import java.io.IOException;

/** A planned bootstrap of a new cluster. Closing it unlocks the node's directory. Not thread-safe. */
public interface OfflineBootstrap extends AutoCloseable {

    /** Returns the plan, including any reason why it cannot be executed. */
    BootstrapPlan plan();

    /**
     * Bootstraps the cluster, so that the node next starts as its only voter. The directory's previous content is kept
     * under other names. The new data is read back and verified against the plan's table hash. An interrupted bootstrap
     * either leaves the directory unchanged, or is completed by the next attempt or node start.
     *
     * @param reason why the operator does this, for the audit log, or ""
     * @return the new cluster's id
     */
    String carryOut(String reason) throws IOException;

    @Override
    void close();
}
