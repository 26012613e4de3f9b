package io.tidemark.server.settings;

import io.tidemark.raft.StoreSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything a node is told at its start, checked.
 *
 * @param brokerName the broker whose positions are the default table, or "" when none has a name for it
 * @param slowCommit how long a commit may take before the log tells of it; zero for ever
 * @param listen the listener for clients
 * @param accounts the file that says what clients may do; empty when everybody may do everything
 * @param http the HTTP listener
 * @param httpAuthentication whether the HTTP listener requires an account and applies its permissions
 * @param store replication and storage
 * @param shown every setting but the secret ones, in the order of conf/tidemark.conf
 */
public record ServerSettings(
        String brokerName,
        Duration slowCommit,
        ListenSettings listen,
        Optional<Path> accounts,
        HttpSettings http,
        boolean httpAuthentication,
        StoreSettings store,
        List<ShownSetting> shown) {

    /**
     * Reads a settings file.
     *
     * @param overrides keys with values that go before those of the file
     * @param form whether an empty directory may found a new cluster
     * @throws SettingsException tells every problem at once
     */
    public static ServerSettings load(Path file, Map<String, String> overrides, boolean form) throws SettingsException {
        return SettingsLoader.load(file, overrides, form);
    }
}
