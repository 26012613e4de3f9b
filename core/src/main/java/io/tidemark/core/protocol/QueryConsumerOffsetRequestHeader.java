package io.tidemark.core.protocol;

/**
 * The fields of request 14, {@link RequestCode#QUERY_CONSUMER_OFFSET}. RocketMQ's {@code setZeroIfNotFound} is accepted
 * and ignored: Tidemark stores no messages, so it cannot check whether a queue's first message still exists.
 *
 * @param brokerName the broker's name, or "" for the default one
 */
public record QueryConsumerOffsetRequestHeader(
        String consumerGroup, String topic, int queueId, String brokerName, Consistency consistency) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or malformed; ranges are not validated here
     */
    public static QueryConsumerOffsetRequestHeader from(ExtFields fields) {
        return new QueryConsumerOffsetRequestHeader(
                fields.require(FieldName.CONSUMER_GROUP),
                fields.require(FieldName.TOPIC),
                fields.requireInt(FieldName.QUEUE_ID),
                fields.getOr(FieldName.BROKER_NAME, ""),
                Consistency.from(fields));
    }

    public ExtFields toFields() {
        ExtFields.Builder fields = ExtFields.builder()
                .add(FieldName.CONSUMER_GROUP, consumerGroup)
                .add(FieldName.TOPIC, topic)
                .add(FieldName.QUEUE_ID, queueId)
                .addUnlessEmpty(FieldName.BROKER_NAME, brokerName);
        consistency.addTo(fields);
        return fields.build();
    }
}
