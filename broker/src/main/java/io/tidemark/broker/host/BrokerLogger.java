package io.tidemark.broker.host;

import io.tidemark.broker.host.release.ReflectiveAccess;
import io.tidemark.broker.sync.port.PluginLog;
import java.util.regex.Pattern;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;

/** Writes to the broker's own logger, whose API is in a different package in each major version. */
final class BrokerLogger implements PluginLog {
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final ReflectiveAccess.Call info;
    private final ReflectiveAccess.Call warn;
    private final ReflectiveAccess.Call error;

    /** Tells the brokers of one container apart. */
    private final String suffix;

    BrokerLogger(BrokerController controller) {
        BrokerConfig config = controller.getBrokerConfig();
        suffix = ReflectiveAccess.isTrue(config, "isInBrokerContainer")
                ? " [" + config.getBrokerName() + " at " + controller.getBrokerAddr() + "]"
                : "";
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
    private String line(String message) {
        return "tidemark: " + CONTROL_CHARACTERS.matcher(message + suffix).replaceAll("?");
    }
}
