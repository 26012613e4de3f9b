package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#DELETE_OFFSETS}, which select the positions to delete. Names are not validated here.
 *
 * @param consumerGroup the group, or "" for every group
 * @param topic the topic, or "" for every topic; group and topic cannot both be ""
 * @param brokerName the broker; "" for the default broker, or if {@code allBrokers} is set
 * @param allBrokers whether to delete on all brokers
 */
public record DeleteOffsetsRequestHeader(String consumerGroup, String topic, String brokerName, boolean allBrokers) {

    public DeleteOffsetsRequestHeader {
        if (consumerGroup.isEmpty() && topic.isEmpty()) {
            throw new InvalidFieldException(
                    FieldName.CONSUMER_GROUP,
                    FieldName.CONSUMER_GROUP + " and " + FieldName.TOPIC + " are missing, expected one of them");
        }
        BrokerChoice.requireOne(brokerName, allBrokers);
    }

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if both group and topic are missing, or both a broker and {@code allBrokers} are
     *     set
     */
    public static DeleteOffsetsRequestHeader from(ExtFields fields) {
        return new DeleteOffsetsRequestHeader(
                fields.getOr(FieldName.CONSUMER_GROUP, ""),
                fields.getOr(FieldName.TOPIC, ""),
                fields.getOr(FieldName.BROKER_NAME, ""),
                fields.flag(FieldName.ALL_BROKERS));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .addUnlessEmpty(FieldName.CONSUMER_GROUP, consumerGroup)
                .addUnlessEmpty(FieldName.TOPIC, topic)
                .addUnlessEmpty(FieldName.BROKER_NAME, brokerName)
                .addFlag(FieldName.ALL_BROKERS, allBrokers)
                .build();
    }
}
