package io.tidemark.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that holds one input after another. It stays open: ext4 writes to the disk at once what is closed after it was
 * emptied, and there are thousands of inputs a second.
 */
public final class InputFile implements AutoCloseable {

    private final Path path;
    private final FileChannel channel;

    /** Creates a temporary file, which {@link #close} deletes. */
    public InputFile() {
        try {
            path = Files.createTempFile("fuzz-", ".in");
            channel = FileChannel.open(path, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file, with these parts as its content. */
    public Path holding(byte[]... parts) throws IOException {
        long bytes = 0;
        for (byte[] part : parts) {
            ByteBuffer rest = ByteBuffer.wrap(part);
            while (rest.hasRemaining()) {
                bytes += channel.write(rest, bytes);
            }
        }
        channel.truncate(bytes);
        return path;
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.delete(path);
    }
}
