package io.tidemark.table.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.fuzz.AllocationBound;
import io.tidemark.fuzz.Checksums;
import io.tidemark.fuzz.GoldenFiles;
import io.tidemark.fuzz.InputFile;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.StoredBookmark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.provider.MethodSource;

/** Snapshots without their trailer. */
class OffsetSnapshotLoaderFuzzTest {

    @AutoClose
    final InputFile input = new InputFile();

    static Stream<byte[]> snapshots() {
        return Stream.of(
                        "consumerOffset-tidemark-1.json",
                        "consumerOffset-tidemark-2.json",
                        "consumerOffset-tidemark-3.json",
                        "consumerOffset-tidemark-4.json",
                        "consumerOffset-tidemark-5.json",
                        "consumerOffset-tidemark-6.json")
                .map(GoldenFiles::text)
                .map(text -> text.substring(0, text.length() - SnapshotTrailer.BYTES))
                .map(text -> text.getBytes(ISO_8859_1));
    }

    @MethodSource("snapshots")
    @FuzzTest
    void aSnapshotIsLoadedOrRejected(byte[] text) throws IOException {
        Path file = input.holding(text, SnapshotTrailer.encode(Checksums.crc32c(text)));
        LoadedSnapshot snapshot = AllocationBound.hold(text, () -> load(file));
        if (snapshot != null) {
            FrozenOffsets table = snapshot.table().freeze();
            WrittenPositions positions = new WrittenPositions();
            table.<RuntimeException>forEachRow(positions::add);
            table.claims().forEach(positions::add);
            table.groupClaims().forEach(positions::add);
            for (StoredBookmark bookmark : table.bookmarks()) {
                WrittenPositions rows = new WrittenPositions();
                table.<RuntimeException>forEachBookmarkedRow(bookmark.name(), rows::add);
                positions.add(bookmark, rows);
            }
            positions.requireAll(snapshot.summary());
            assertEquals(
                    new OffsetFile.Ours(snapshot).getClass(),
                    new OffsetFileLoader().load(file).getClass());
        }
    }

    private static @Nullable LoadedSnapshot load(Path file) {
        try {
            return new OffsetSnapshotLoader().load(file);
        } catch (SnapshotFormatException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
