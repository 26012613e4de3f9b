package io.tidemark.broker.host;

import io.tidemark.broker.sync.port.PluginLog;
import java.util.regex.Pattern;
import org.apache.rocketmq.broker.BrokerController;

/** Writes to the broker's own logger, whose API is in a different package in each major version. */
final class BrokerLogger implements PluginLog {
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final ReflectiveAccess.Call info;
    private final ReflectiveAccess.Call warn;
    private final ReflectiveAccess.Call error;

    BrokerLogger(BrokerController controller) {
        Object logger = ReflectiveAccess.field(controller, "LOG", "log");
        info = ReflectiveAccess.method(logger, "info", String.class);
        warn = ReflectiveAccess.method(logger, "warn", String.class);
        error = ReflectiveAccess.method(logger, "error", String.class, Throwable.class);
    }

    @Override
    public void info(String message) {
        info.invoke(line(message));
    }

    @Override
    public void warn(String message) {
        warn.invoke(line(message));
    }

    @Override
    public void error(String message, Throwable cause) {
        error.invoke(line(message), cause);
    }

    /** Keeps the message on one line, because it can contain names that clients chose. */
    private static String line(String message) {
        return "tidemark: " + CONTROL_CHARACTERS.matcher(message).replaceAll("?");
    }
}
