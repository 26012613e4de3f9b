package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#READ_AS_OF}. Exactly one of the time and the revision is {@link #UNSET}.
 *
 * @param consumerGroup the group, or "" for all groups
 * @param timeMillis the time, in milliseconds since the epoch
 * @param after the previous page's {@code next}, or "" for the first page
 * @param topic the only topic to include, or "" for all topics
 */
public record AsOfRequestHeader(String consumerGroup, long timeMillis, long revision, String after, String topic) {

    public static final long UNSET = -1;

    /** @throws InvalidFieldException unless exactly one of the time and the revision is set */
    public AsOfRequestHeader {
        if ((timeMillis == UNSET) == (revision == UNSET)) {
            throw new InvalidFieldException(
                    FieldName.TIME_MILLIS,
                    "expected exactly one of " + FieldName.TIME_MILLIS + " and " + FieldName.REVISION);
        }
    }

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static AsOfRequestHeader from(ExtFields fields) {
        return new AsOfRequestHeader(
                fields.getOr(FieldName.CONSUMER_GROUP, ""),
                fields.nonNegativeOr(FieldName.TIME_MILLIS, UNSET),
                fields.nonNegativeOr(FieldName.REVISION, UNSET),
                fields.getOr(FieldName.AFTER, ""),
                fields.getOr(FieldName.TOPIC, ""));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .addUnlessEmpty(FieldName.CONSUMER_GROUP, consumerGroup)
                .addUnless(FieldName.TIME_MILLIS, timeMillis, UNSET)
                .addUnless(FieldName.REVISION, revision, UNSET)
                .addUnlessEmpty(FieldName.AFTER, after)
                .addUnlessEmpty(FieldName.TOPIC, topic)
                .build();
    }
}
