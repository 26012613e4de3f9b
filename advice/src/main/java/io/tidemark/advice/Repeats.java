package io.tidemark.advice;

import io.tidemark.core.text.Words;

/**
 * The messages that one failover would have repeated in a period, without Tidemark and with it.
 *
 * @param peakMillis the time of the peak without Tidemark, in milliseconds since the epoch; 0 if it is unknown
 */
public record Repeats(long meanWithout, long peakWithout, long peakMillis, long meanWith, long peakWith) {
    long meanGain() {
        return Math.max(0, meanWithout - meanWith);
    }

    String inWords() {
        String time = peakMillis == 0 || peakWithout == 0 ? "" : " at " + Words.time(peakMillis);
        return Words.count(meanWithout, "message") + " without Tidemark (peak " + Words.number(peakWithout) + time
                + "), and " + Words.number(meanWith) + " with it (peak " + Words.number(peakWith) + ")";
    }
}
