package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#ADVANCE_BROKER_OFFSETS}.
 *
 * @param token the token that the slave read from the master's claim
 * @param sequence the sequence number that the slave read from that claim
 */
public record AdvanceBrokerRequestHeader(String brokerName, long token, long sequence) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static AdvanceBrokerRequestHeader from(ExtFields fields) {
        return new AdvanceBrokerRequestHeader(
                fields.require(FieldName.BROKER_NAME),
                fields.requireAtLeast(FieldName.TOKEN, 0),
                fields.requireAtLeast(FieldName.SEQUENCE, 0));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.BROKER_NAME, brokerName)
                .add(FieldName.SEQUENCE, sequence)
                .add(FieldName.TOKEN, token)
                .build();
    }
}
