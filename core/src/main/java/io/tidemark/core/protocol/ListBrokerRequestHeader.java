package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#LIST_BROKER_OFFSETS}.
 *
 * @param after the last row of the previous page as {@code topic@group}, or "" for the first page
 * @param row the only row to return as {@code topic@group}, or "" for a page
 */
public record ListBrokerRequestHeader(String brokerName, String after, String row) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static ListBrokerRequestHeader from(ExtFields fields) {
        return new ListBrokerRequestHeader(
                fields.require(FieldName.BROKER_NAME),
                fields.getOr(FieldName.AFTER, ""),
                fields.getOr(FieldName.ROW, ""));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .addUnlessEmpty(FieldName.AFTER, after)
                .add(FieldName.BROKER_NAME, brokerName)
                .addUnlessEmpty(FieldName.ROW, row)
                .build();
    }
}
