package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#LIST_OFFSETS}.
 *
 * @param after the last row key of the previous page, {@code topic@group} or {@code topic@group@broker}, or "" for the
 *     first page
 */
public record ListOffsetsRequestHeader(String after, Consistency consistency) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is malformed
     */
    public static ListOffsetsRequestHeader from(ExtFields fields) {
        return new ListOffsetsRequestHeader(fields.getOr(FieldName.AFTER, ""), Consistency.from(fields));
    }

    public ExtFields toFields() {
        ExtFields.Builder fields = ExtFields.builder().addUnlessEmpty(FieldName.AFTER, after);
        consistency.addTo(fields);
        return fields.build();
    }
}
