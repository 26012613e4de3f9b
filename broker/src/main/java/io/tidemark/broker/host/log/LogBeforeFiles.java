package io.tidemark.broker.host.log;

import io.tidemark.broker.sync.Sleeper;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.Mode;
import java.util.concurrent.TimeUnit;

/**
 * Puts the log on disk ahead of the broker's files of progress. After a power cut, an offset must not have passed a message whose retry
 * the log has lost. An observer forces nothing. Thread-safe.
 */
public final class LogBeforeFiles {
    /** Only RocketMQ's own thread moves messages out of a transient store pool, by default every 200 ms. */
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MessageLog log;
    private final Mode mode;
    private volatile boolean coversOffsets;

    public LogBeforeFiles(MessageLog log, Mode mode) {
        this.log = log;
        this.mode = mode;
    }

    /** Must be called between the read of the offsets and their write, which newer releases of RocketMQ force by themselves. */
    public void beforeOffsets() {
        coversOffsets = flush();
    }

    /** Whether the last save of the offsets may be forced to disk. */
    public boolean coversOffsets() {
        return coversOffsets;
    }

    /** Flushes the log, and returns whether a file that was written before this call may be forced to disk. */
    public boolean flush() {
        if (mode == Mode.OBSERVE) {
            return false;
        }
        long end = log.writtenEnd();
        return Sleeper.await(() -> log.isFlushed(end), WAIT_NANOS);
    }
}
