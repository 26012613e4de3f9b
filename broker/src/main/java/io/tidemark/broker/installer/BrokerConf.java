package io.tidemark.broker.installer;

import io.tidemark.broker.settings.PluginSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A broker's settings file, as RocketMQ reads it. */
final class BrokerConf {
    final Properties settings;

    private BrokerConf(Properties settings) {
        this.settings = settings;
    }

    static BrokerConf read(Path file) throws Refusal {
        try {
            return new BrokerConf(PluginSettings.readAsRocketMq(file));
        } catch (IOException e) {
            throw Refusal.ofFile(e.getMessage() + ".");
        }
    }

    /** Returns a setting, trimmed, or null if it is absent. */
    @Nullable
    String ofRocketMq(String key) {
        String value = settings.getProperty(key);
        return value == null ? null : value.trim();
    }

    String ofRocketMq(String key, String absent) {
        String value = ofRocketMq(key);
        return value == null ? absent : value;
    }
}
