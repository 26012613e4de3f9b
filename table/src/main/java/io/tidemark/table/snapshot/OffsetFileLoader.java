package io.tidemark.table.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Loads a {@code consumerOffset.json} in Tidemark's or RocketMQ's format, for verification or import. A node loads its
 * own snapshot with {@link OffsetSnapshotLoader}. Thread-safe.
 *
 * <p>Errors refer to the file's most likely format. A file that starts like a Tidemark snapshot, or has the member
 * {@code tidemark}, is reported as a corrupt snapshot even if most of it is missing.
 */
public final class OffsetFileLoader {

    /** The first bytes of a Tidemark snapshot. RocketMQ's files differ, because their first member is indented. */
    private static final String BEGIN_OF_OURS = "{\n\"dataVersion\":{\"counter\":";

    private static final String ADVICE = "nothing was loaded from it";

    /**
     * Loads a file.
     *
     * @throws SnapshotFormatException if the file is corrupt or in an unsupported format
     * @throws IOException the file is missing or cannot be read
     */
    public OffsetFile load(Path file) throws IOException {
        if (SnapshotTrailer.decode(end(file)).isPresent()) {
            return ours(file);
        }
        try {
            return new OffsetFile.RocketMq(new RocketMqOffsetLoader().load(file));
        } catch (SnapshotFormatException e) {
            if (begin(file).equals(BEGIN_OF_OURS) || hasOurMember(file)) {
                return ours(file);
            }
            throw e;
        }
    }

    private static OffsetFile ours(Path file) throws IOException {
        return new OffsetFile.Ours(new OffsetSnapshotLoader().load(file));
    }

    private static boolean hasOurMember(Path file) throws IOException {
        try (OffsetJsonReader json = OffsetJsonReader.lenient(file, ADVICE)) {
            return SnapshotText.format(json).isPresent();
        } catch (SnapshotFormatException e) {
            // The file is not valid JSON. The RocketMQ loader's error describes that better.
            return false;
        }
    }

    private static String begin(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(BEGIN_OF_OURS.length()), ISO_8859_1);
        }
    }

    private static byte[] end(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - SnapshotTrailer.BYTES));
            return in.readNBytes(SnapshotTrailer.BYTES);
        }
    }
}
