package io.tidemark.server.lag;

/** The lag above which a group should raise an alert. Either part is {@link PositionStanding#UNKNOWN} if it is not limited. */
public record LagLimit(long messages, long millis) {
    public static final LagLimit NONE = new LagLimit(PositionStanding.UNKNOWN, PositionStanding.UNKNOWN);

    /** Returns this limit, with the parts that it lacks taken from another. */
    LagLimit or(LagLimit other) {
        return new LagLimit(
                messages == PositionStanding.UNKNOWN ? other.messages : messages,
                millis == PositionStanding.UNKNOWN ? other.millis : millis);
    }
}
