package io.tidemark.broker.sync.port;

/** The plug-in's lines in the broker's log. Thread-safe. */
public interface PluginLog {
    void info(String message);

    void warn(String message);

    void error(String message, Throwable cause);
}
