package io.tidemark.server.lag;

/**
 * The messages per second that enter a group's queues, and that the group reads.
 *
 * @param catchUpMillis the time until no message is unread, or {@link PositionStanding#UNKNOWN} if the group does not catch up
 */
public record GroupRates(double inPerSecond, double outPerSecond, long catchUpMillis) {
    public static final GroupRates UNKNOWN = new GroupRates(-1, -1, PositionStanding.UNKNOWN);

    public boolean isKnown() {
        return inPerSecond >= 0;
    }
}
