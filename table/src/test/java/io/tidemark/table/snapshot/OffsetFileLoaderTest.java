package io.tidemark.table.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OffsetFileLoaderTest {

    private static final Path OURS = golden("tidemark-1");

    private final OffsetFileLoader loader = new OffsetFileLoader();

    @TempDir
    Path directory;

    @Test
    void recognizesATidemarkFile() throws IOException {
        assertThat(loader.load(OURS)).isInstanceOfSatisfying(OffsetFile.Ours.class, file -> {
            assertThat(file.snapshot().origin().nodeId()).isEqualTo("n2");
            assertThat(file.table().positions()).isEqualTo(9);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocketmq-4.9.7", "rocketmq-5.5.0"})
    void recognizesARocketMqFile(String name) throws IOException {
        assertThat(loader.load(golden(name)))
                .isInstanceOfSatisfying(
                        OffsetFile.RocketMq.class,
                        file -> assertThat(file.table().positions()).isEqualTo(6));
    }

    @Test
    void tableSentToASlaveIsInRocketMqFormat() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        new OffsetSnapshotWriter()
                .writeOffsetTable(new OffsetSnapshotLoader().load(OURS).table().freeze(), body, Long.MAX_VALUE);

        assertThat(loader.load(write(body.toString(UTF_8)))).isInstanceOf(OffsetFile.RocketMq.class);
    }

    @Test
    void truncatedTidemarkFileIsReportedAsMissingItsTrailer() throws IOException {
        String whole = Files.readString(OURS);
        for (int length = 30; length < whole.length(); length += 7) {
            assertThat(rejection(write(whole.substring(0, length))).problem())
                    .as("length=" + length)
                    .contains("no crc32c trailer");
        }
    }

    @Test
    void aRocketMqFileIsCalledTruncatedWhereverItEndsAndOnlyThen() throws IOException {
        String whole = "{\"offsetTable\": {\"orders@billing\":{0:15, 1:2}, \"orders@audit\":{0:7}}}";
        for (int length = 1; length < whole.length(); length++) {
            assertThat(rejection(write(whole.substring(0, length))).problem())
                    .as("length=" + length)
                    .contains("the file is truncated");
        }
        assertThat(rejection(write(whole.replace("0:7", "0;7"))).problem()).contains("invalid JSON");
        assertThat(rejection(write(whole + " rest")).problem()).contains("invalid JSON");
    }

    @Test
    void changedDigitInATidemarkFileFailsTheChecksum() throws IOException {
        String changed = Files.readString(OURS).replaceFirst(":250", ":251");

        assertThat(rejection(write(changed)).problem()).contains("the file is corrupt or was modified");
    }

    @Test
    void reformattedTidemarkFileIsRecognizedAndRejected() throws IOException {
        String changed = Files.readString(OURS).replace("\n", " ");

        assertThat(rejection(write(changed)).problem()).contains("no crc32c trailer");
    }

    @Test
    void errorInABrokerFileHasItsLineAndColumn() throws IOException {
        String whole = Files.readString(golden("rocketmq-5.5.0"));

        assertThat(rejection(write(whole.substring(0, whole.length() / 2))).problem())
                .startsWith("line=")
                .contains("column=");
        assertThat(rejection(write("{\"a\":1}")).problem()).contains("no member offsetTable");
        assertThat(rejection(write("")).problem()).contains("empty");
        assertThat(rejection(write("tea")).problem()).contains("Unrecognized token");
    }

    @Test
    void missingFileIsReportedAsMissing() {
        assertThat(catchThrowableOfType(NoSuchFileException.class, () -> loader.load(directory.resolve("none"))))
                .isNotNull();
    }

    private SnapshotFormatException rejection(Path file) {
        SnapshotFormatException rejection =
                catchThrowableOfType(SnapshotFormatException.class, () -> loader.load(file));
        assertThat(rejection).as("refusal of " + file).isNotNull();
        return rejection;
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("consumerOffset.json"), text);
    }

    private static Path golden(String name) {
        return Path.of("src/test/resources/golden/consumerOffset-" + name + ".json");
    }
}
