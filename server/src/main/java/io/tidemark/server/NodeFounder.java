package io.tidemark.server;

import io.tidemark.raft.BackupBootstrap;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.SurvivorBootstrap;
import io.tidemark.server.settings.ServerSettings;
import io.tidemark.server.settings.SettingsException;
import io.tidemark.table.stopped.OfflineBootstrap;
import io.tidemark.table.stopped.OfflineBootstrapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Bootstraps a cluster on the node that a settings file and the environment describe. The command line loads this class with
 * {@link java.util.ServiceLoader}.
 */
public final class NodeFounder implements OfflineBootstrapper {

    @Override
    public OfflineBootstrap withBackup(String settings, String backup, boolean execute) throws IOException {
        return BackupBootstrap.prepare(load(settings), Path.of(backup), execute);
    }

    @Override
    public OfflineBootstrap withRemains(String settings, boolean execute) throws IOException {
        return SurvivorBootstrap.prepare(load(settings), execute);
    }

    private static StoreSettings load(String settings) throws IOException {
        try {
            Optional<Path> file = settings.isEmpty() ? Optional.empty() : Optional.of(Path.of(settings));
            return ServerSettings.load(file, System.getenv(), Map.of(), false).store();
        } catch (SettingsException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
