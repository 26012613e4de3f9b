package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#FOLLOW_BROKER}.
 *
 * @param since the revision after which changes are reported, or {@link #START}
 * @param waitMillis how long the node waits for a change, 0 to {@link WatchBrokerRequestHeader#WAIT_MILLIS_MAX}
 */
public record FollowBrokerRequestHeader(String brokerName, long since, long waitMillis) {

    /** The {@code since} of a client that has read nothing yet. */
    public static final long START = -1;

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static FollowBrokerRequestHeader from(ExtFields fields) {
        return new FollowBrokerRequestHeader(
                fields.require(FieldName.BROKER_NAME),
                fields.nonNegativeOr(FieldName.SINCE, START),
                WatchBrokerRequestHeader.waitMillis(fields));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.BROKER_NAME, brokerName)
                .addUnless(FieldName.SINCE, since, START)
                .addUnless(FieldName.WAIT_MILLIS, waitMillis, 0)
                .build();
    }
}
