package io.tidemark.table.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.fuzz.AllocationBound;
import io.tidemark.fuzz.GoldenFiles;
import io.tidemark.fuzz.InputFile;
import io.tidemark.table.FrozenOffsets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.provider.MethodSource;

/** Files that somebody wants to import, most of them a RocketMQ broker's. */
class OffsetFileLoaderFuzzTest {

    @AutoClose
    final InputFile input = new InputFile();

    static Stream<byte[]> files() {
        return Stream.of(
                        "consumerOffset-rocketmq-4.9.7.json",
                        "consumerOffset-rocketmq-5.5.0.json",
                        "consumerOffset-tidemark-1.json")
                .map(name -> GoldenFiles.text(name).getBytes(UTF_8));
    }

    /** What was taken is what a RocketMQ slave would be sent, and reads as the same positions. */
    @MethodSource("files")
    @FuzzTest
    void acceptedFileSurvivesARoundTrip(byte[] bytes) throws IOException {
        Path file = input.holding(bytes);
        OffsetFile taken = AllocationBound.hold(bytes, () -> load(file));
        if (taken instanceof OffsetFile.RocketMq) {
            FrozenOffsets offsets = taken.table().freeze();
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            new OffsetSnapshotWriter().writeOffsetTable(offsets, written, Long.MAX_VALUE);
            RocketMqOffsets again = new RocketMqOffsetLoader().load(input.holding(written.toByteArray()));
            assertEquals(0, again.rejected().count());
            assertEquals(offsets.summary().positions(), again.table().summary().positions());
            assertEquals(offsets.summary().hash(), again.table().summary().hash());
        }
    }

    private static @Nullable OffsetFile load(Path file) {
        try {
            return new OffsetFileLoader().load(file);
        } catch (SnapshotFormatException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
