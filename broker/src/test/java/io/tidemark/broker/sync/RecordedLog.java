package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.PluginLog;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps the plug-in's log lines. */
public final class RecordedLog implements PluginLog {
    public final List<String> lines = new CopyOnWriteArrayList<>();
    public final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @Override
    public void info(String message) {
        lines.add(message);
    }

    @Override
    public void warn(String message) {
        lines.add(message);
    }

    @Override
    public void error(String message, Throwable cause) {
        errors.add(cause);
    }
}
