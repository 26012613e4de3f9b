package io.tidemark.broker.host;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.port.PluginLog;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** Keeps the plug-in's lines in broker.conf when {@code updateBrokerConfig} writes the settings of the broker's start over that file. */
final class SettingsUpdates {
    private SettingsUpdates() {}

    static void install(BrokerController controller, Hooks hooks, PluginLog logger) {
        for (StockProcessor stock : StockProcessor.of(controller, RequestCode.UPDATE_BROKER_CONFIG)) {
            stock.wrap(hooks, (connection, request) -> {
                // RocketMQ updates under this lock, and iterates the settings meanwhile.
                synchronized (stock.processor) {
                    try {
                        Object settings = Symbol.CONFIGURATION.get(controller);
                        reload(Paths.get((String) Symbol.SAVED_SETTINGS.get(settings)), (Properties)
                                Symbol.ALL_SETTINGS.get(settings));
                    } catch (IOException | RuntimeException | LinkageError e) {
                        logger.warn("updateBrokerConfig saves the plug-in's settings as of the broker's start: " + e);
                    }
                    return stock.processor.processRequest(connection, request);
                }
            });
        }
    }

    static void reload(Path file, Properties running) throws IOException {
        Properties saved = PluginSettings.read(file);
        saved.keySet().removeIf(key -> !key.toString().startsWith("tidemark"));
        running.keySet().removeIf(key -> key.toString().startsWith("tidemark") && !saved.containsKey(key));
        saved.forEach((key, value) -> running.put(key, escaped(value.toString())));
    }

    /** RocketMQ writes values as they are, but reads them as Java properties. */
    private static String escaped(String value) {
        return value.chars()
                .mapToObj(
                        c -> c > '~' || c == '\\' ? String.format(Locale.ROOT, "\\u%04x", c) : String.valueOf((char) c))
                .collect(Collectors.joining());
    }
}
