package io.tidemark.broker.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.PluginLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartRecordTest {
    @TempDir
    Path store;

    private final PluginLog failOnLog = new PluginLog() {
        @Override
        public void info(String message) {
            throw new AssertionError(message);
        }

        @Override
        public void warn(String message) {
            throw new AssertionError(message);
        }

        @Override
        public void error(String message, Throwable cause) {
            throw new AssertionError(message, cause);
        }
    };

    @Test
    void aNewStoreHasNotRunWithoutThePlugin() throws IOException {
        Files.createFile(store.resolve("lock"));
        assertThat(new StartRecord(store, failOnLog).ranWithoutPlugin()).isFalse();
    }

    @Test
    void aStartWithoutThePluginIsRememberedUntilItIsAccountedFor() throws IOException {
        Files.writeString(store.resolve("lock"), "lock");
        new StartRecord(store, failOnLog).started();
        StartRecord second = new StartRecord(store, failOnLog);
        assertThat(second.ranWithoutPlugin()).isTrue();

        second.recordPluginRun();
        assertThat(new StartRecord(store, failOnLog).ranWithoutPlugin()).isFalse();

        Files.setLastModifiedTime(
                store.resolve("lock"), FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(new StartRecord(store, failOnLog).ranWithoutPlugin()).isTrue();
    }
}
