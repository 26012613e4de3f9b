package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#DESCRIBE_GROUP}.
 *
 * @param after the last row key of the previous page, {@code topic@group} or {@code topic@group@broker}, or "" for the
 *     first page
 */
public record DescribeGroupRequestHeader(String consumerGroup, String after, Consistency consistency) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or malformed; names are not validated here
     */
    public static DescribeGroupRequestHeader from(ExtFields fields) {
        return new DescribeGroupRequestHeader(
                fields.require(FieldName.CONSUMER_GROUP), fields.getOr(FieldName.AFTER, ""), Consistency.from(fields));
    }

    public ExtFields toFields() {
        ExtFields.Builder fields =
                ExtFields.builder().add(FieldName.CONSUMER_GROUP, consumerGroup).addUnlessEmpty(FieldName.AFTER, after);
        consistency.addTo(fields);
        return fields.build();
    }
}
