package io.tidemark.broker.sync.port;

import java.io.IOException;

/** The files in the broker's store that show where its offsets came from. Not thread-safe. */
public interface StoreFiles {
    /** Whether the broker keeps its consumer offsets in a file. */
    boolean hasOffsetFile();

    /** Returns the file of consumer offsets. With RocksDB, the digest identifies the broker's latest start instead. */
    SavedFile offsetFile();

    /** Returns the file of the delay levels' offsets. */
    SavedFile delayFile();

    /** Returns the sum of the offsets that the broker would now load from that file, or -1 if it cannot be read. */
    long savedDeliveries();

    /** Returns the plug-in's record as it was before this start, or "" if there was none. */
    String record();

    /** Whether the record was written after the broker's previous start. Compares file times. */
    boolean recordFollowsLastStart();

    /** Whether the record was written after the backup of the offset file. Compares file times. */
    boolean recordFollowsBackup();

    /** Whether a start is known to have followed the record. A copy of the store that lacks the file times does not show that. */
    boolean hasUnrecordedStart();

    /** Whether this process has locked the store. Thread-safe. */
    boolean isLocked();

    /** Returns the file that keeps a slave's standby state. Another thread may use it. */
    JournalFile standbyFile();

    /** Replaces the record, and forces it to disk. */
    void writeRecord(String text) throws IOException;
}
