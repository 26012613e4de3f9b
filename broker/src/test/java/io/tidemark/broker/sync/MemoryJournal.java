package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.JournalFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** A standby file in memory, which counts the bytes that are written to it. */
public final class MemoryJournal implements JournalFile {
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    long writtenBytes;

    /** Whether writes fail, an append after half of its bytes. */
    boolean full;

    @Override
    public byte[] read() {
        return content.toByteArray();
    }

    public void set(byte[] bytes) {
        content.reset();
        content.writeBytes(bytes);
    }

    @Override
    public void replace(byte[] bytes) throws IOException {
        if (full) {
            throw new IOException("no space left");
        }
        content.reset();
        append(bytes);
    }

    @Override
    public void append(byte[] bytes) throws IOException {
        content.write(bytes, 0, full ? bytes.length / 2 : bytes.length);
        writtenBytes += bytes.length;
        if (full) {
            throw new IOException("no space left");
        }
    }

    @Override
    public void delete() {
        content.reset();
    }
}
