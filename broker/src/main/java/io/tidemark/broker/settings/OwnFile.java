package io.tidemark.broker.settings;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Properties;

/**
 * The plug-in's own settings file, {@code conf/tidemark/BROKER_NAME.conf} in RocketMQ's directory. Neither RocketMQ nor a tool that manages
 * broker.conf writes it. Its settings override those of broker.conf, and its relative paths begin at its directory.
 */
public final class OwnFile {

    /** Marks a key of this file that is a setting's name without its prefix. In broker.conf, such a key is not meant for the plug-in. */
    static final String LACKS_PREFIX = "lacks prefix: ";

    private OwnFile() {}

    /** Returns the file of a broker, whether or not it exists. */
    public static Path of(Path rocketMqHome, String brokerName) {
        return rocketMqHome.resolve("conf/tidemark/" + brokerName.trim().replace('/', '_') + ".conf");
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
    public static Properties addTo(Properties brokerConf, Path file) throws IOException {
        Properties all = new Properties();
        all.putAll(brokerConf);
        if (Files.notExists(file)) {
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
