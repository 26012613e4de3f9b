package io.tidemark.core.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file of settings, accounts or a secret as UTF-8. */
public final class TextFile {

    /** Replaces bytes that are not UTF-8. */
    public static final char UNDECODABLE = '\uFFFD';

    /** Enough for some 200,000 accounts. */
    private static final int BYTES_MAX = 32 << 20;

    private TextFile() {}

    /**
     * Reads a file or a pipe, without byte order marks. A comment in a legacy encoding does no harm, so callers must
     * reject {@link #UNDECODABLE} in the values that they use.
     */
    public static String read(Path file) throws IOException {
        return new String(bytes(file), UTF_8).replace("\uFEFF", "");
    }

    /**
     * Reads a file or a pipe without decoding it.
     *
     * @throws NotTextException the file is too long, or has NUL bytes
     */
    public static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            for (byte next : bytes) {
                if (next == 0) {
                    throw new NotTextException(
                            file, "the file has NUL bytes, so it is in UTF-16, binary or corrupt; save it as UTF-8");
                }
            }
            if (bytes.length > BYTES_MAX) {
                throw new NotTextException(
                        file, "the file exceeds the limit of " + (BYTES_MAX >> 20) + " MiB; correct the path");
            }
            return bytes;
        }
    }
}
