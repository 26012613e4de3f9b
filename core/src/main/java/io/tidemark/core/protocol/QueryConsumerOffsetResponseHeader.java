package io.tidemark.core.protocol;

/**
 * The fields of a successful response to request 14.
 *
 * @param offset the next message to read
 * @param revision the index at which the table was read
 * @param stale whether the read was stale rather than linearizable
 */
public record QueryConsumerOffsetResponseHeader(long offset, long revision, boolean stale) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or malformed
     */
    public static QueryConsumerOffsetResponseHeader from(ExtFields fields) {
        return new QueryConsumerOffsetResponseHeader(
                fields.requireLong(FieldName.OFFSET),
                fields.requireLong(FieldName.REVISION),
                fields.flag(FieldName.STALE));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.OFFSET, offset)
                .add(FieldName.REVISION, revision)
                .addFlag(FieldName.STALE, stale)
                .build();
    }
}
