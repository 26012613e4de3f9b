package io.tidemark.server.remoting;

import org.slf4j.Logger;

/**
 * A log for one kind of warning that clients can trigger. It writes at most one line per interval, so that clients
 * cannot fill the log disk. Thread-safe.
 *
 * <p>Threads that serve clients must not block on that disk, so {@link #warn} only records the line. Another thread
 * calls {@link #write} once per second.
 */
public final class RateLimitedLog {

    private final Logger log;

    /** The most recent warning; guarded by this. */
    private String last = "";

    /** Number of warnings since the last write; guarded by this. */
    private long noted;

    public RateLimitedLog(Logger log) {
        this.log = log;
    }

    /** Records a warning without doing any I/O. */
    public synchronized void warn(String message) {
        last = message;
        noted++;
    }

    /**
     * Logs the latest warning since the previous call, together with the number of earlier warnings that were
     * suppressed. May block on the disk.
     */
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
