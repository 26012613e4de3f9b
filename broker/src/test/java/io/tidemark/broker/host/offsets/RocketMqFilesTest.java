package io.tidemark.broker.host.offsets;

import static io.tidemark.broker.sync.port.SavedFile.MISSING;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.host.log.LogBeforeFiles;
import io.tidemark.broker.sync.FakeBroker;
import io.tidemark.broker.sync.port.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RocketMqFilesTest {
    @TempDir
    Path store;

    private Path file() {
        return store.resolve("consumerOffset.json");
    }

    private RocketMqFiles start() throws IOException {
        return start(file());
    }

    private RocketMqFiles start(@Nullable Path offsetFile) throws IOException {
        return new RocketMqFiles(
                store, offsetFile, store.resolve("delayOffset.json"), new LogBeforeFiles(new FakeBroker(), Mode.FULL));
    }

    private void saveAsBroker(String json) throws IOException {
        if (Files.exists(file())) {
            Files.write(store.resolve("consumerOffset.json.bak"), Files.readAllBytes(file()));
        }
        Files.writeString(file(), json);
    }

    @Test
    void theNextStartLoadsTheDigestsOfTheLastTwoSaves() throws IOException {
        RocketMqFiles files = start();
        saveAsBroker("{}");
        long first = files.offsetFile().pollSaved();
        saveAsBroker("{1}\n");
        long second = files.offsetFile().pollSaved();

        assertThat(List.of(first, second, MISSING)).doesNotHaveDuplicates();
        assertThat(files.offsetFile().pollSaved()).isEqualTo(MISSING);
        assertThat(start().offsetFile().loadedDigest()).isEqualTo(second);
        assertThat(start().offsetFile().backupDigest()).isEqualTo(first);
    }

    @Test
    void theStoreIsLockedOnceTheLockHasBeenWrittenAgain() throws IOException {
        Path lock = Files.writeString(store.resolve("lock"), "lock");
        Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minusSeconds(60)));
        RocketMqFiles files = start();
        assertThat(files.isLocked()).isFalse();

        Files.writeString(lock, "lock");
        assertThat(files.isLocked()).isTrue();
    }

    @Test
    void anEditWhileTheBrokerRunsIsNoSave() throws IOException {
        saveAsBroker("{}");
        RocketMqFiles files = start();
        Files.writeString(file(), "{edited}");
        assertThat(files.offsetFile().pollSaved()).isEqualTo(MISSING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"offsetTable\":{", "{\"offsetTable\":{\"t@g\":{0:1}", "\0\0\0\0"})
    void aSaveCountsOnlyOnceItIsComplete(String start) throws IOException {
        saveAsBroker("{}");
        RocketMqFiles files = start();
        saveAsBroker(start);
        assertThat(files.offsetFile().pollSaved()).isEqualTo(MISSING);
        assertThat(start().offsetFile().loadedDigest()).isEqualTo(MISSING);

        Files.writeString(file(), "{complete}");
        assertThat(files.offsetFile().pollSaved())
                .isEqualTo(start().offsetFile().loadedDigest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{0:5} // replay", "\uFEFF{0:5}\r\n\u001A", "{0:5}\0"})
    void anEditedFileIsNotMissingWhateverFollowsItsObject(String text) throws IOException {
        Files.writeString(file(), text);

        assertThat(start().offsetFile().loadedDigest()).isNotEqualTo(MISSING);
    }

    @Test
    void withRocksDbAStartWithoutThePluginChangesTheDigest() throws IOException {
        Path lock = Files.createFile(store.resolve("lock"));
        RocketMqFiles files = start(null);
        Files.writeString(lock, "lock");
        long started = files.offsetFile().pollSaved();
        assertThat(start(null).offsetFile().loadedDigest()).isEqualTo(started);

        Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minusSeconds(3_600)));
        assertThat(start(null).offsetFile().loadedDigest()).isNotEqualTo(started);
    }

    @Test
    void theRecordOfTheEarlierReleaseIsReadAndReplaced() throws IOException {
        Path lock = Files.writeString(store.resolve("lock"), "lock");
        Files.writeString(store.resolve("tidemark.started"), "The Tidemark plug-in compares this file's time.\n");
        assertThat(start().record()).startsWith("The Tidemark plug-in compares");
        assertThat(start().recordFollowsLastStart()).isTrue();

        start().writeRecord("version=1");
        assertThat(start().record().trim()).isEqualTo("version=1");

        Files.setLastModifiedTime(lock, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(start().recordFollowsLastStart()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void theLogIsFlushedForASaveOfTheDelayOffsetsUnlessTheBrokerObserves(Mode mode) throws IOException {
        FakeBroker log = new FakeBroker();
        Path delays = store.resolve("delayOffset.json");
        RocketMqFiles files = new RocketMqFiles(store, file(), delays, new LogBeforeFiles(log, mode));
        Files.writeString(delays, "{}");

        assertThat(files.delayFile().pollSaved()).isNotEqualTo(MISSING);
        assertThat(log.forcedEnd).isEqualTo(mode == Mode.OBSERVE ? 0 : log.end);
    }
}
