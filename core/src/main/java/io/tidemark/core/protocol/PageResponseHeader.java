package io.tidemark.core.protocol;

/**
 * The fields of a successful response to {@link RequestCode#LIST_GROUPS}, {@link RequestCode#DESCRIBE_GROUP},
 * {@link RequestCode#LIST_OFFSETS} and {@link RequestCode#LIST_BROKER_OFFSETS}.
 *
 * @param revision the index at which the table was read; each page may have a different revision
 * @param stale whether the read was stale rather than linearizable
 * @param more whether more pages follow
 */
public record PageResponseHeader(long revision, boolean stale, boolean more) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or malformed
     */
    public static PageResponseHeader from(ExtFields fields) {
        return new PageResponseHeader(
                fields.requireLong(FieldName.REVISION), fields.flag(FieldName.STALE), fields.flag(FieldName.MORE));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.REVISION, revision)
                .addFlag(FieldName.STALE, stale)
                .addFlag(FieldName.MORE, more)
                .build();
    }
}
