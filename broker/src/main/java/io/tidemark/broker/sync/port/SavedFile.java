package io.tidemark.broker.sync.port;

import java.io.IOException;

/** A file that the broker saves periodically, with a backup. A <i>digest</i> identifies its content. Not thread-safe. */
public interface SavedFile {
    /** The digest of a file that is missing or incomplete. All others are above 0. */
    long MISSING = 0;

    /** Returns the digest of the file as it was before this start. */
    long loadedDigest();

    /** Returns the digest of the backup as it was before this start. */
    long backupDigest();

    /** Returns a number that changes whenever anybody writes or replaces the file; 0 if the file cannot be read. */
    long changeTime();

    /** Returns the new digest if the broker has saved the file since the last call, and otherwise {@link #MISSING}. */
    long pollSaved() throws IOException;
}
