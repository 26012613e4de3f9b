package io.tidemark.fuzz;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that holds one input after another. It stays open: ext4 writes to the disk at once what is closed after it was
 * emptied, and there are thousands of inputs a second.
 */
public final class InputFile implements AutoCloseable {

    private final Path path;
    private final FileChannel channel;

    private InputFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    public static InputFile in(Path directory) throws IOException {
        Path path = directory.resolve("input");
        return new InputFile(path, FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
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
    }
}
