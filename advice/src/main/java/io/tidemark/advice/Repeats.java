package io.tidemark.advice;

/**
 * The messages that one failover would have repeated in a period, without Tidemark and with it.
 *
 * @param peakMillis the time of the peak without Tidemark, in milliseconds since the epoch; 0 if it is unknown
 */
public record Repeats(long meanWithout, long peakWithout, long peakMillis, long meanWith, long peakWith) {
    long meanGain() {
        return Math.max(0, meanWithout - meanWith);
    }
}
