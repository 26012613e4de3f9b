package io.tidemark.broker.host;

import io.tidemark.broker.sync.PluginLog;
import java.util.regex.Pattern;
import org.apache.rocketmq.broker.BrokerController;

/** Writes to the broker's own logger, whose API is in a different package in each major version. */
final class BrokerLogger implements PluginLog {
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final Members.Call info;
    private final Members.Call warn;
    private final Members.Call error;

    BrokerLogger(BrokerController controller) {
        Object logger = Members.field(controller, "LOG", "log");
        info = Members.method(logger, "info", String.class);
        warn = Members.method(logger, "warn", String.class);
        error = Members.method(logger, "error", String.class, Throwable.class);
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
