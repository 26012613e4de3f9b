package io.tidemark.server.settings;

import io.tidemark.history.HistorySettings;
import io.tidemark.raft.StoreSettings;
import io.tidemark.server.lag.MeteredGroups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The validated settings of a node.
 *
 * @param brokerName the broker whose positions are the default table, or "" if it is not set
 * @param slowCommit the latency from which a commit is logged as slow; zero disables that log
 * @param meteredGroups the groups that get metrics of their own
 * @param listen the client port
 * @param accounts the accounts file; empty if every request is allowed
 * @param http the HTTP listener
 * @param allowAnyoneToChangeOffsets whether the node may start with an unprotected client port or Raft port
 * @param store replication and storage
 * @param history how much history the node keeps
 * @param shown all settings except secrets, in the order of conf/tidemark.conf
 */
public record ServerSettings(
        String brokerName,
        Duration slowCommit,
        MeteredGroups meteredGroups,
        ListenSettings listen,
        Optional<Path> accounts,
        HttpSettings http,
        boolean allowAnyoneToChangeOffsets,
        StoreSettings store,
        HistorySettings history,
        List<ShownSetting> shown) {

    /**
     * Reads a settings file, and ignores the environment.
     *
     * @param overrides values that take precedence over the file
     * @param form whether an empty directory may bootstrap a new cluster
     * @throws SettingsException if the settings are invalid; it lists all problems
     */
    public static ServerSettings load(Path file, Map<String, String> overrides, boolean form) throws SettingsException {
        return load(Optional.of(file), Map.of(), overrides, form);
    }

    /**
     * Reads the settings from a file, an environment and overrides. A later source takes precedence.
     *
     * @param form whether an empty directory may bootstrap a new cluster
     * @throws SettingsException if the settings are invalid; it lists all problems
     */
    public static ServerSettings load(
            Optional<Path> file, Map<String, String> environment, Map<String, String> overrides, boolean form)
            throws SettingsException {
        return SettingsLoader.load(file, environment, overrides, form);
    }
}
