package io.tidemark.broker.sync;

import java.io.IOException;

/**
 * The files in the broker's store that show where its offset table came from. A <i>digest</i> identifies the content of the
 * offset file. If the broker keeps its offsets in RocksDB, it identifies the broker's latest start instead. Not thread-safe.
 */
public interface StoreFiles {
    /** The digest of a file that is missing or incomplete. All others are above 0. */
    long MISSING = 0;

    /** Whether the broker keeps its offsets in a file. */
    boolean hasOffsetFile();

    /** Returns the digest of the offset file as it was before this start. */
    long loadedDigest();

    /** Returns the digest of the offset file's backup as it was before this start. */
    long backupDigest();

    /** Returns the new digest if the broker has saved its offsets since the last call, and otherwise {@link #MISSING}. */
    long pollSaved() throws IOException;

    /** Returns the plug-in's record as it was before this start, or "" if there was none. */
    String record();

    /** Whether the record was written after the broker's previous start. Compares file times. */
    boolean recordFollowsLastStart();

    /** Replaces the record, and forces it to disk. */
    void writeRecord(String text) throws IOException;
}
