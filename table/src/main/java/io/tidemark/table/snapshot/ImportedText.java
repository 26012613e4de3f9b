package io.tidemark.table.snapshot;

import com.fasterxml.jackson.core.JsonFactory;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The text of an offset file from outside Tidemark, which Jackson decodes from UTF-8, UTF-16 or UTF-32. Omits the byte
 * order marks of concatenated files, and throws {@link SnapshotFormatException} at a NUL character. Not thread-safe.
 */
public final class ImportedText extends Reader {

    /** Without a table of names, Jackson parses from a reader, which CSV can use too. */
    private static final JsonFactory DECODING = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final Path file;
    private final Reader decoded;
    private boolean exhausted;

    public ImportedText(Path file) throws IOException {
        this.file = file;
        InputStream bytes = Files.newInputStream(file);
        try {
            decoded = (Reader) DECODING.createParser(bytes).getInputSource();
        } catch (CharConversionException e) {
            bytes.close();
            throw notText("the file is not valid Unicode", e);
        }
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int end = offset;
        while (end == offset && length > 0) {
            int count;
            try {
                count = decoded.read(buffer, offset, length);
            } catch (CharConversionException e) {
                throw notText("the file is not valid Unicode", e);
            }
            if (count < 0) {
                exhausted = true;
                return count;
            }
            for (int i = offset; i < offset + count; i++) {
                if (buffer[i] == 0) {
                    throw notText("the file contains NUL bytes, as after a power cut", null);
                } else if (buffer[i] != '\uFEFF') {
                    buffer[end++] = buffer[i];
                }
            }
        }
        return end - offset;
    }

    /** Returns whether a parser has asked for more text than there is. */
    boolean isExhausted() {
        return exhausted;
    }

    private SnapshotFormatException notText(String reason, @Nullable Throwable cause) {
        String problem =
                "it is not text. If it is a workbook or an archive, save or extract it as text. Otherwise it is "
                        + CorruptFile.problem(file, reason);
        return new SnapshotFormatException(file, problem, "nothing was loaded from it", cause);
    }

    @Override
    public void close() throws IOException {
        decoded.close();
    }
}
