package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#READ_OPERATION}.
 *
 * @param revision the revision of any one of the operation's changes
 * @param after the previous page's {@code next}, or "" for the first page
 */
public record OperationRequestHeader(long revision, String after) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static OperationRequestHeader from(ExtFields fields) {
        return new OperationRequestHeader(
                fields.requireAtLeast(FieldName.REVISION, 1), fields.getOr(FieldName.AFTER, ""));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.REVISION, revision)
                .addUnlessEmpty(FieldName.AFTER, after)
                .build();
    }
}
