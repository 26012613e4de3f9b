package io.tidemark.table.stopped;

import java.io.IOException;

/**
 * Bootstraps a new cluster on a stopped node, using the offsets of an earlier cluster. The node is the only voter until
 * other members are added.
 *
 * <p>The command line does not depend on JRaft or RocksDB. It finds the only implementation, in {@code server}, with
 * {@link java.util.ServiceLoader} when a node's class path is added to its own.
 *
 * <p>Both methods inspect the node's directory and lock it until the returned {@link OfflineBootstrap} is closed. They change
 * nothing, except that with {@code execute} they first complete an interrupted bootstrap.
 */
public interface OfflineBootstrapper {

    /**
     * Plans a bootstrap from a backup.
     *
     * @param settings the node's settings file, or "" if all its settings are in the environment
     * @param backup a {@code consumerOffset.json} written by Tidemark
     * @param execute whether the plan will be executed, which requires an exclusive lock on the directory
     * @throws IOException if the settings, the backup or the directory is unusable; the message gives the remedy
     */
    OfflineBootstrap withBackup(String settings, String backup, boolean execute) throws IOException;

    /**
     * Plans a bootstrap from the node's own data: its newest snapshot and all later log entries.
     *
     * @throws IOException if the settings are unusable or the node's data is incomplete; the message gives the remedy
     */
    OfflineBootstrap withRemains(String settings, boolean execute) throws IOException;
}
