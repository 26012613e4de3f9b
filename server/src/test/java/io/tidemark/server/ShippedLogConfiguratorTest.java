package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedLogConfiguratorTest {
    private static final Path SHIPPED = Path.of("..", "conf", "logback.xml");

    @TempDir
    Path directory;

    private final LoggerContext fromCode = new LoggerContext();
    private final LoggerContext fromFile = new LoggerContext();

    @AfterEach
    void stop() {
        fromCode.stop();
        fromFile.stop();
    }

    @Test
    void hasTheSameResultAsTheShippedFile() throws Exception {
        fromFile.putProperty("logging.path", directory + "/the logs");
        fromFile.putProperty("logging.console", "WARN");
        JoranConfigurator parser = new JoranConfigurator();
        parser.setContext(fromFile);
        parser.doConfigure(SHIPPED.toFile());

        assertThat(configure(SHIPPED))
                .as("after a change of conf/logback.xml, update ShippedLogConfigurator and its CRC")
                .isEqualTo(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY);
        assertThat(describe(fromCode))
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*context", ".*declaredOrigin", ".*nanoClock")
                .isEqualTo(describe(fromFile));
    }

    @Test
    void leavesAnEditedOrMissingFileToLogback() throws IOException {
        Path file = directory.resolve("logback.xml");
        assertThat(configure(file)).isEqualTo(ExecutionStatus.INVOKE_NEXT_IF_ANY);

        Files.writeString(file, Files.readString(SHIPPED).replace("INFO", "WARN"));

        assertThat(configure(file)).isEqualTo(ExecutionStatus.INVOKE_NEXT_IF_ANY);
        assertThat(describe(fromCode)).isEqualTo(describe(new LoggerContext()));
    }

    private ExecutionStatus configure(Path file) {
        Properties properties = new Properties();
        properties.setProperty("logback.configurationFile", file.toString());
        properties.setProperty("logging.path", directory + "/the logs");
        properties.setProperty("logging.console", "WARN");
        ShippedLogConfigurator configurator = new ShippedLogConfigurator();
        configurator.setContext(fromCode);
        return configurator.configure(fromCode, properties);
    }

    private static List<Object> describe(LoggerContext context) {
        List<Object> facts = new ArrayList<>(context.getTurboFilterList());
        for (Logger logger : context.getLoggerList()) {
            facts.add(logger.getName() + " " + logger.getLevel() + " " + logger.isAdditive());
            logger.iteratorForAppenders().forEachRemaining(appender -> describe(appender, facts));
        }
        return facts;
    }

    private static void describe(Appender<ILoggingEvent> appender, List<Object> facts) {
        PatternLayoutEncoder encoder =
                (PatternLayoutEncoder) ((OutputStreamAppender<ILoggingEvent>) appender).getEncoder();
        Collections.addAll(facts, appender.getName(), appender.isStarted(), encoder.getPattern(), encoder.getCharset());
        facts.addAll(appender.getCopyOfAttachedFiltersList());
        if (appender instanceof RollingFileAppender<?> file) {
            FixedWindowRollingPolicy window = (FixedWindowRollingPolicy) file.getRollingPolicy();
            SizeBasedTriggeringPolicy<?> size = (SizeBasedTriggeringPolicy<?>) file.getTriggeringPolicy();
            Collections.addAll(
                    facts,
                    file.getFile(),
                    window.getFileNamePattern(),
                    window.getMinIndex(),
                    window.getMaxIndex(),
                    size.getMaxFileSize(),
                    size.getCheckIncrement());
        } else {
            facts.add(((ConsoleAppender<?>) appender).getTarget());
        }
    }
}
