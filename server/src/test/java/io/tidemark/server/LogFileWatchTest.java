package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import io.tidemark.raft.start.Troubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LogFileWatchTest {

    @TempDir
    Path directory;

    private final LoggerContext context = new LoggerContext();
    private final Troubles troubles = new Troubles();
    private final LogFileWatch watch = new LogFileWatch(context, troubles);

    @BeforeEach
    void start() {
        watch.start();
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void fullDiskRaisesAWarningUntilThereIsSpace() throws Exception {
        Files.createSymbolicLink(file(), Path.of("/dev/full"));
        write(file());
        context.getLogger("audit").info("lost");
        assertThat(troubles.lines())
                .containsExactly(file() + " cannot be written, so log lines are being lost: No space left on device");
        assertThatThrownBy(() -> watch.requireWritten("audit")).hasMessageContaining(file() + " cannot be written");

        Files.delete(file());
        watch.reopenFailedFiles();
        assertThat(troubles.lines()).isEmpty();
        context.getLogger("audit").info("kept");
        watch.requireWritten("audit");
        assertThat(file()).hasContent("kept");
    }

    @Test
    void aFileThatCouldNotBeOpenedAtTheStartIsWrittenOnceItCanBe() throws Exception {
        Files.createDirectory(file());
        write(file());
        assertThat(troubles.lines()).singleElement(STRING).startsWith(file() + " cannot be written");

        watch.reopenFailedFiles();
        assertThat(troubles.lines()).as("it can still not be opened").hasSize(1);

        Files.delete(file());
        watch.reopenFailedFiles();
        assertThat(troubles.lines()).isEmpty();
        context.getLogger("audit").info("kept");
        assertThat(file()).hasContent("kept");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void warningStaysIfAReopenedFileFailsAgain() throws Exception {
        Files.createSymbolicLink(file(), Path.of("/dev/full"));
        write(file(), new RollingFileAppender<>() {
            @Override
            public void openFile(String name) throws IOException {
                super.openFile(name);
                LogFileWatchTest.this.context.getLogger("audit").info("lost too");
            }
        });
        context.getLogger("audit").info("lost");

        watch.reopenFailedFiles();

        assertThat(troubles.lines()).singleElement(STRING).startsWith(file() + " cannot be written");
    }

    private Path file() {
        return directory.resolve("audit.log");
    }

    /** With an appender like those of conf/logback.xml. */
    private void write(Path file) {
        write(file, new RollingFileAppender<>());
    }

    private void write(Path file, RollingFileAppender<ILoggingEvent> appender) {
        context.setMDCAdapter(new LogbackMDCAdapter());
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%msg%n");
        encoder.start();
        appender.setContext(context);
        appender.setName("AUDIT");
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
        rolling.setContext(context);
        rolling.setParent(appender);
        rolling.setFileNamePattern(file + ".%i");
        rolling.start();
        appender.setRollingPolicy(rolling);
        SizeBasedTriggeringPolicy<ILoggingEvent> full = new SizeBasedTriggeringPolicy<>();
        full.setContext(context);
        full.start();
        appender.setTriggeringPolicy(full);
        appender.start();
        context.getLogger("audit").addAppender(appender);
    }
}
