package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#CLONE_GROUP}. Names are not validated here.
 *
 * @param sourceGroup the group to copy offsets from
 * @param destinationGroup the group to copy offsets to
 * @param topic the only topic to clone, or "" for all of the source group's topics
 * @param brokerName the broker whose positions are cloned; "" for the default broker, or if {@code allBrokers} is set
 * @param allBrokers whether the positions of all brokers are cloned
 */
public record CloneGroupRequestHeader(
        String sourceGroup, String destinationGroup, String topic, String brokerName, boolean allBrokers) {

    public CloneGroupRequestHeader {
        if (sourceGroup.equals(destinationGroup)) {
            throw InvalidFieldException.bad(
                    FieldName.DESTINATION_GROUP, destinationGroup, "a group other than " + FieldName.SOURCE_GROUP);
        }
        BrokerChoice.requireOne(brokerName, allBrokers);
    }

    /**
     * Parses the fields. A blank topic counts as absent, as in RocketMQ's broker.
     *
     * @throws InvalidFieldException if a group is missing, the groups are equal, or both a broker and
     *     {@code allBrokers} are set
     */
    public static CloneGroupRequestHeader from(ExtFields fields) {
        return new CloneGroupRequestHeader(
                fields.require(FieldName.SOURCE_GROUP),
                fields.require(FieldName.DESTINATION_GROUP),
                fields.getOr(FieldName.TOPIC, "").strip(),
                fields.getOr(FieldName.BROKER_NAME, ""),
                fields.flag(FieldName.ALL_BROKERS));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.SOURCE_GROUP, sourceGroup)
                .add(FieldName.DESTINATION_GROUP, destinationGroup)
                .addUnlessEmpty(FieldName.TOPIC, topic)
                .addUnlessEmpty(FieldName.BROKER_NAME, brokerName)
                .addFlag(FieldName.ALL_BROKERS, allBrokers)
                .build();
    }
}
