package io.tidemark.broker.settings;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The plug-in's own settings file, {@code conf/tidemark/BROKER_NAME.conf} in RocketMQ's directory. Neither RocketMQ nor a tool that manages
 * broker.conf writes it. Its settings override those of broker.conf, and its relative paths begin at its directory. Further replicas
 * with that name have {@code BROKER_NAME@2.conf} and so on, each a {@link ReplicaFile}.
 */
public final class OwnFile {

    /** Marks a key of this file that is a setting's name without its prefix. In broker.conf, such a key is not meant for the plug-in. */
    static final String LACKS_PREFIX = "lacks prefix: ";

    /** Why {@link #of} returns null, with the remedy. */
    public static final String OF_OTHERS =
            "The files in conf/tidemark are for replicas that start with other settings files. Run brokers/install for this one.";

    /** The install script has the same limit. The numbers are tried, because the broker's user may be unable to list the directory. */
    private static final int REPLICAS_MAX = 16;

    private OwnFile() {}

    /**
     * Returns the file of a replica, whether or not it exists, or null if the files of its name are for other replicas.
     *
     * @param brokerConf the file that the replica gets with -c
     */
    public static @Nullable Path of(Path rocketMqHome, String brokerName, Path brokerConf) throws IOException {
        String name = brokerName.trim().replace('/', '_');
        Path first = rocketMqHome.resolve("conf/tidemark/" + name + ".conf");
        ReplicaFile owned = ReplicaFile.read(rocketMqHome, first);
        // The latest installation comes first.
        List<ReplicaFile> all = new ArrayList<>();
        if (owned != null) {
            all.add(owned);
        }
        for (int number = 2; number <= REPLICAS_MAX; number++) {
            ReplicaFile further = ReplicaFile.read(rocketMqHome, first.resolveSibling(name + "@" + number + ".conf"));
            if (further != null) {
                all.add(0, further);
            }
        }
        for (ReplicaFile file : all) {
            if (file.names(brokerConf)) {
                return file.path;
            }
        }
        if (owned == null) {
            return first;
        }
        for (ReplicaFile file : all) {
            if (file.namesCopyOf(brokerConf)) {
                return file.path;
            }
        }
        return owned.isOrphaned() ? first : null;
    }

    /** Returns RocketMQ's directory, whose {@code lib} has this jar. */
    public static Path rocketMqHome() throws IOException {
        try {
            return Paths.get(OwnFile.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI()
                    .resolve(".."));
        } catch (URISyntaxException e) {
            throw new IOException("cannot locate the plug-in's jar", e);
        }
    }

    /** Returns a broker's settings together with those of its own file, if that exists. */
    public static Properties addTo(Properties brokerConf, @Nullable Path file) throws IOException {
        Properties all = new Properties();
        all.putAll(brokerConf);
        if (file == null || Files.notExists(file)) {
            return all;
        }
        Properties own = PluginSettings.read(file);
        // The plug-in ignores blanks around a key, so a line of broker.conf with such a key is overridden too.
        all.keySet().removeIf(key -> own.containsKey(SettingValues.trim(key.toString())));
        for (String key : own.stringPropertyNames()) {
            boolean lacksPrefix = PluginSetting.lacksPrefix(key) || key.matches("(?i)observ.*");
            all.setProperty(lacksPrefix ? LACKS_PREFIX + key : key, own.getProperty(key));
        }
        for (PluginSetting setting : PluginSetting.PATHS) {
            String path = SettingValues.unwrap(own.getProperty(setting.key, ""));
            if (!path.isEmpty() && !path.startsWith("/") && !Paths.get(path).isAbsolute()) {
                all.setProperty(setting.key, file.resolveSibling(path).toString());
            }
        }
        return all;
    }
}
