package io.tidemark.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.status.Status;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.server.audit.AuditLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code conf/logback-stdout.xml} in both of its styles. */
class StdoutLogTest {

    private static final Path FILE = Path.of("../conf/logback-stdout.xml");

    private final LoggerContext context = new LoggerContext();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @Test
    void anEventWithAStackTraceIsOneJsonLine() throws Exception {
        configure("stdout-json");

        context.getLogger("some.Class").warn("group {}", "\"a\"\nb", new IOException("disk full"));

        JsonNode line = onlyLine();
        assertThat(line.fieldNames())
                .toIterable()
                .containsExactly("time", "level", "thread", "logger", "message", "exception");
        assertThat(line.path("level").asText()).isEqualTo("WARN");
        assertThat(line.path("message").asText()).isEqualTo("group \"a\"\\nb");
        assertThat(line.path("exception").asText()).contains("IOException: disk full", "StdoutLogTest");
    }

    @Test
    void anAuditEventIsANestedObject() throws Exception {
        configure("stdout-json");

        context.getLogger(AuditLog.LOGGER).info("{}", "{\"reason\":\"a\u2028b\"}");

        assertThat(onlyLine().at("/audit/reason").asText()).isEqualTo("a\u2028b");
    }

    @Test
    void textIncludesTheAuditLog() throws Exception {
        configure("stdout");

        context.getLogger(AuditLog.LOGGER).info("{}", "{\"account\":\"ops\"}");

        assertThat(output.toString(UTF_8)).contains(" INFO ").endsWith("tidemark.audit - {\"account\":\"ops\"}\n");
    }

    @Test
    void hasTheLevelsAndFiltersOfTheFileConfiguration() throws IOException {
        assertThat(levelsAndFilters(FILE)).isNotEmpty().isEqualTo(levelsAndFilters(FILE.resolveSibling("logback.xml")));
    }

    private static List<String> levelsAndFilters(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.contains("<logger") && !line.contains(AuditLog.LOGGER))
                .toList();
    }

    private void configure(String style) throws JoranException {
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("logging.style", style);
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(FILE.toFile());
        LogEscaper.install(context);
        // Logback would print its warnings to standard output.
        assertThat(context.getStatusManager().getCopyOfStatusList()).allMatch(s -> s.getLevel() == Status.INFO);
        ((OutputStreamAppender<ILoggingEvent>)
                        context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("STDOUT"))
                .setOutputStream(output);
    }

    private JsonNode onlyLine() throws IOException {
        assertThat(output.toString(UTF_8)).hasLineCount(1);
        return new ObjectMapper().readTree(output.toByteArray());
    }
}
