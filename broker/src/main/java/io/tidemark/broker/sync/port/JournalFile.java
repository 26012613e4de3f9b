package io.tidemark.broker.sync.port;

import java.io.IOException;

/** A file of the plug-in that is never forced to disk, so a power cut can leave any part of it. Not thread-safe. */
public interface JournalFile {
    /** Returns the content, or no bytes if there is no file. */
    byte[] read() throws IOException;

    /** Replaces the content. A crash of the process leaves the old content or the new. */
    void replace(byte[] bytes) throws IOException;

    /** Extends the file, and fails if it is missing. */
    void append(byte[] bytes) throws IOException;

    /** Deletes the file if it exists. */
    void delete() throws IOException;
}
