package io.tidemark.server;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.spi.ContextAware;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.LifeCycle;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import io.tidemark.server.audit.AuditLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.zip.CRC32;

/**
 * Applies the shipped {@code conf/logback.xml} without parsing it, which shortens a node's start. Logback itself reads an
 * edited file, and every other one. Logback finds this class as a service. Internal.
 */
public final class ShippedLogConfigurator extends ContextAwareBase implements Configurator {
    /** The CRC-32 of the file that this class reproduces. Change both together; a test compares their results. */
    private static final long SHIPPED_CRC = 2906965431L;

    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{36} - %msg%n";

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        return configure(loggers, System.getProperties());
    }

    ExecutionStatus configure(LoggerContext loggers, Properties properties) {
        String file = properties.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY);
        String logs = properties.getProperty("logging.path");
        if (file == null || logs == null || properties.containsKey("logback.debug") || !isShipped(file)) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        for (String prefix : List.of("com.alipay.", "io.tidemark.raft.rpc.Peer")) {
            RepeatedLineFilter filter = new RepeatedLineFilter();
            filter.setLoggers(prefix);
            loggers.addTurboFilter(started(filter));
        }
        loggers.getLogger("io.netty").setLevel(Level.WARN);
        loggers.getLogger("com.alipay").setLevel(Level.ERROR);
        loggers.getLogger("com.alipay.sofa.jraft.rpc.impl.AbstractClientService")
                .setLevel(Level.OFF);
        loggers.getLogger("com.alipay.sofa.common.log").setLevel(Level.OFF);

        Logger audit = loggers.getLogger(AuditLog.LOGGER);
        audit.setLevel(Level.INFO);
        audit.setAdditive(false);
        attach(audit, "AUDIT", "%msg%n", rollingFile(logs + "/audit", 20));

        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        attach(root, "CONSOLE", PATTERN, console(properties.getProperty("logging.console", "ALL")));
        attach(root, "FILE", PATTERN, rollingFile(logs + "/tidemark", 10));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private boolean isShipped(String file) {
        try {
            CRC32 crc = new CRC32();
            crc.update(Files.readAllBytes(Path.of(file)));
            return crc.getValue() == SHIPPED_CRC;
        } catch (IOException | InvalidPathException e) {
            addInfo(file + " is not a readable file; it may be a URL or a resource", e);
            return false;
        }
    }

    private ConsoleAppender<ILoggingEvent> console(String level) {
        ThresholdFilter threshold = new ThresholdFilter();
        threshold.setLevel(level);
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setTarget("System.err");
        appender.addFilter(started(threshold));
        return appender;
    }

    private RollingFileAppender<ILoggingEvent> rollingFile(String stem, int olderFiles) {
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setFile(stem + ".log");
        FixedWindowRollingPolicy window = new FixedWindowRollingPolicy();
        window.setParent(appender);
        window.setFileNamePattern(stem + ".%i.log");
        window.setMaxIndex(olderFiles);
        appender.setRollingPolicy(started(window));
        SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
        size.setMaxFileSize(new FileSize(10 * FileSize.MB_COEFFICIENT));
        size.setCheckIncrement(Duration.buildBySeconds(1));
        appender.setTriggeringPolicy(started(size));
        return appender;
    }

    private void attach(Logger logger, String name, String pattern, OutputStreamAppender<ILoggingEvent> appender) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setPattern(pattern);
        encoder.setParent(appender);
        appender.setName(name);
        appender.setEncoder(started(encoder));
        logger.addAppender(started(appender));
    }

    private <T extends ContextAware & LifeCycle> T started(T part) {
        part.setContext(getContext());
        part.start();
        return part;
    }
}
