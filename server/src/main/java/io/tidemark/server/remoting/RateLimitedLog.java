package io.tidemark.server.remoting;

import org.slf4j.Logger;

/**
 * Warnings of one kind that clients bring about; only one of them is written at a time, so that nobody can fill the log's disk
 * from outside. Any thread.
 *
 * <p>Who warns serves clients, and must not wait for that disk: it only notes the line. Somebody else calls {@link #write} once
 * a second.
 */
public final class RateLimitedLog {

    private final Logger log;

    /** The last line; guarded by this. */
    private String last = "";

    /** How many there were since one was written; guarded by this. */
    private long noted;

    public RateLimitedLog(Logger log) {
        this.log = log;
    }

    /** Notes a line; waits for nothing. */
    public synchronized void warn(String message) {
        last = message;
        noted++;
    }

    /** Writes the last line that was noted since the last call, and how many came before it. Waits for the disk. */
    public void write() {
        String message;
        long before;
        synchronized (this) {
            if (noted == 0) {
                return;
            }
            message = last;
            before = noted - 1;
            noted = 0;
        }
        if (before == 0) {
            log.warn("{}", message);
        } else {
            log.warn("{} (and {} similar lines suppressed)", message, before);
        }
    }
}
