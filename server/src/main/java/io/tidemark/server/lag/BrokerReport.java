package io.tidemark.server.lag;

import org.jspecify.annotations.Nullable;

/**
 * What this node knows about the queues of one broker at one moment.
 *
 * @param latest the last report, however old; null if this node has none
 * @param beforeRestart the last report before an interruption in the last minute, after which the broker may measure
 *     from zero
 * @param silentMillis for how long the broker has not reported; {@link PositionLag#UNKNOWN} unless {@link #isSilent}
 */
record BrokerReport(@Nullable Report latest, @Nullable Report beforeRestart, long silentMillis) {
    /** A broker without a claim, from which no report is expected. */
    static final BrokerReport UNCLAIMED = new BrokerReport(null, null, PositionLag.UNKNOWN);

    /** Whether the broker has a claim, but no fresh report under it. */
    boolean isSilent() {
        return silentMillis != PositionLag.UNKNOWN;
    }
}
