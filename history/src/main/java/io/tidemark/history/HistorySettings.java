package io.tidemark.history;

import java.time.Duration;

/**
 * How much history a node keeps.
 *
 * @param retention how long history is kept; zero turns history off
 * @param bytesMax the maximum size of the history on disk; beyond it, history is deleted early
 */
public record HistorySettings(Duration retention, long bytesMax) {

    /** A week, and enough space for a week of a million moving positions. */
    public static final HistorySettings DEFAULT = new HistorySettings(Duration.ofDays(7), 4L << 30);

    public boolean isOff() {
        return retention.isZero();
    }
}
