package io.tidemark.broker.host;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.PluginLog;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.jspecify.annotations.Nullable;

/** Writes to the broker's own logger, whose API is in a different package in each major version. */
final class BrokerLogger implements PluginLog {
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** Null in a release that lacks it. The plug-in is off there, and says so in its status and reports. */
    private final @Nullable Object logger;

    /** Tells the brokers of one container apart. */
    private final String suffix;

    /** Returns the broker's logger, or else the JDK's, which writes to standard error. */
    static PluginLog of(BrokerController controller) {
        try {
            return new BrokerLogger(controller);
        } catch (RuntimeException | Error e) {
            PluginLog fallback = new JdkLogger();
            fallback.error("cannot write to broker.log", e);
            return fallback;
        }
    }

    private BrokerLogger(BrokerController controller) {
        BrokerConfig config = controller.getBrokerConfig();
        suffix = Symbol.IN_CONTAINER.isTrue(config)
                ? " [" + config.getBrokerName() + " at " + controller.getBrokerAddr() + "]"
                : "";
        logger = Symbol.BROKER_LOGGER.call(controller);
    }

    @Override
    public void info(String message) {
        Symbol.LOG_INFO.call(logger, line(message));
    }

    @Override
    public void warn(String message) {
        Symbol.LOG_WARNING.call(logger, line(message));
    }

    @Override
    public void error(String message, Throwable cause) {
        Symbol.LOG_ERROR.call(logger, line(message), cause);
    }

    /** Keeps the message on one line, because it can contain names that clients chose. */
    private String line(String message) {
        return "tidemark: " + CONTROL_CHARACTERS.matcher(message + suffix).replaceAll("?");
    }

    /** Needs no {@link Symbol}. */
    private static final class JdkLogger implements PluginLog {
        private final Logger logger = Logger.getLogger(BrokerLogger.class.getName());

        @Override
        public void info(String message) {
            logger.info("tidemark: " + message);
        }

        @Override
        public void warn(String message) {
            logger.warning("tidemark: " + message);
        }

        @Override
        public void error(String message, Throwable cause) {
            logger.log(Level.SEVERE, "tidemark: " + message, cause);
        }
    }
}
