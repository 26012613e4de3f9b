package io.tidemark.core.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Decodes a text file as editors and spreadsheets save it: UTF-8, UTF-16 or UTF-32, with or without a byte order mark.
 *
 * <p>Undecodable bytes become {@link #UNDECODABLE}, so a comment or a title in a legacy encoding does no harm. Callers
 * must reject that character in the values that they use.
 */
public final class TextFile {

    /** Replaces bytes that are invalid in the file's encoding. */
    public static final char UNDECODABLE = '\uFFFD';

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final int SIGNATURE_BYTES = 4;

    /** Largest file that {@link #lines} loads, in characters. Enough for some 200,000 accounts. */
    private static final int CHARACTERS_MAX = 32 << 20;

    private static final Pattern UTF_32_LITTLE = Pattern.compile("(?s)(\\xff\\xfe|[^\\x00]\\x00)\\x00\\x00");
    private static final Pattern UTF_32_BIG = Pattern.compile("(?s)\\x00\\x00(\\xfe\\xff|\\x00[^\\x00])");
    private static final Pattern UTF_16_LITTLE = Pattern.compile("(?s)\\xff\\xfe.*|([^\\x00]\\x00){2}");
    private static final Pattern UTF_16_BIG = Pattern.compile("(?s)\\xfe\\xff.*|(\\x00[^\\x00]){2}");

    private TextFile() {}

    /**
     * Opens a file or a pipe. The reader omits byte order marks, including those of concatenated files.
     *
     * @throws NotTextException the file is an archive or a workbook; the reader throws it at the first NUL character
     */
    public static Reader open(Path file) throws IOException {
        InputStream bytes = Files.newInputStream(file);
        try {
            byte[] signature = bytes.readNBytes(SIGNATURE_BYTES);
            PushbackInputStream all = new PushbackInputStream(bytes, SIGNATURE_BYTES);
            all.unread(signature);
            return new CheckedReader(new InputStreamReader(all, charset(new String(signature, ISO_8859_1))));
        } catch (IOException e) {
            bytes.close();
            throw e;
        }
    }

    /**
     * Reads all lines of a configuration file. Lines end with LF, CRLF or CR.
     *
     * @throws NotTextException the file is binary, corrupt or too long
     */
    public static List<String> lines(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        char[] buffer = new char[8_192];
        try (Reader in = open(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (text.length() + count > CHARACTERS_MAX) {
                    throw new NotTextException(
                            "the file exceeds the limit of " + (CHARACTERS_MAX >> 20) + " MiB", false);
                }
                text.append(buffer, 0, count);
            }
        }
        return text.toString().lines().toList();
    }

    /** @param signature the file's first bytes, one character each */
    private static Charset charset(String signature) throws NotTextException {
        if (signature.equals("PK\3\4") || signature.equals("\320\317\21\340")) {
            throw new NotTextException("the file is a workbook or a ZIP archive; save or extract it as text", false);
        } else if (signature.startsWith("\37\213")) {
            throw new NotTextException("the file is compressed with gzip; decompress it first", false);
        } else if (UTF_32_LITTLE.matcher(signature).matches()) {
            return Charset.forName("UTF-32LE");
        } else if (UTF_32_BIG.matcher(signature).matches()) {
            return Charset.forName("UTF-32BE");
        } else if (UTF_16_LITTLE.matcher(signature).matches()) {
            return UTF_16LE;
        }
        return UTF_16_BIG.matcher(signature).matches() ? UTF_16BE : UTF_8;
    }

    /** Drops byte order marks and rejects NUL characters. */
    private static final class CheckedReader extends Reader {

        private final Reader decoded;

        CheckedReader(Reader decoded) {
            this.decoded = decoded;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int end = offset;
            while (end == offset && length > 0) {
                int count = decoded.read(buffer, offset, length);
                if (count < 0) {
                    return count;
                }
                for (int i = offset; i < offset + count; i++) {
                    if (buffer[i] == 0) {
                        throw new NotTextException("the file contains NUL bytes, as after a power cut", true);
                    } else if (buffer[i] != BYTE_ORDER_MARK) {
                        buffer[end++] = buffer[i];
                    }
                }
            }
            return end - offset;
        }

        @Override
        public void close() throws IOException {
            decoded.close();
        }
    }
}
