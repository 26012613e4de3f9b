package io.tidemark.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogEscaperTest {

    private static final String FORGED = "n1\nERROR forged\u001b[2J";
    private static final String ESCAPED = "n1\\nERROR forged\\u001b[2J";

    private final LoggerContext context = new LoggerContext();
    private final Logger log = context.getLogger("any.library");
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    @BeforeEach
    void install() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        configure();
        LogEscaper.install(context);
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void escapesMessagesAndArgumentsOfEveryKindOfCall() {
        log.info(FORGED);
        log.info("{}", FORGED);
        log.info("{}{}", "", Path.of(FORGED));
        log.info("{}{}{}", "", "", FORGED);
        log.atInfo().addArgument(FORGED).log("{}");
        log.debug(FORGED);

        assertThat(lines()).hasSize(5).containsOnly(ESCAPED);
    }

    @Test
    void escapesExceptionsTheirCausesAndSuppressedExceptions() {
        IllegalStateException thrown = new IllegalStateException("clean", new IOException(FORGED));
        thrown.addSuppressed(new IllegalArgumentException(FORGED));

        log.error("first", thrown);
        log.error("{}", "second", new IOException(FORGED));

        assertThat(lines())
                .containsSubsequence(
                        "first",
                        "java.lang.IllegalStateException: clean",
                        "\tSuppressed: java.lang.IllegalArgumentException: " + ESCAPED,
                        "Caused by: java.io.IOException: " + ESCAPED,
                        "second",
                        "java.io.IOException: " + ESCAPED)
                .anyMatch(line -> line.startsWith("\tat " + getClass().getName()))
                .noneMatch(line -> line.startsWith("ERROR"));
    }

    @Test
    void keepsPrintableText() {
        String text = "C:\\new {} \u8ba2\u5355 caf\u00e9 \ud83d\ude00";

        log.info("{}", text);

        assertThat(lines()).containsExactly(text);
    }

    @Test
    void aLineOfJsonKeepsItsValue() throws Exception {
        JsonMapper json = new JsonMapper();
        String value = "a\\b\n\u007f\u0085\u009b\u2028\u202e\udb40\udc01";

        log.info("{}", json.writeValueAsString(value));

        assertThat(lines()).singleElement().asString().matches("[ -~]+");
        assertThat(json.readValue(lines().get(0), String.class)).isEqualTo(value);
    }

    @Test
    void survivesAReloadOfTheConfiguration() {
        context.reset();
        configure();

        log.info(FORGED);

        assertThat(lines()).containsExactly(ESCAPED);
    }

    private void configure() {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setCharset(UTF_8);
        encoder.setPattern("%msg%n");
        encoder.start();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.setOutputStream(written);
        appender.start();
        log.addAppender(appender);
        log.setLevel(Level.INFO);
    }

    private List<String> lines() {
        return written.toString(UTF_8).lines().toList();
    }
}
