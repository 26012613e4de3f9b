package io.tidemark.core.protocol;

/**
 * The fields of a successful response to {@link RequestCode#READ_SNAPSHOT}, whose body is the part.
 *
 * @param revision the snapshot's last log index, which identifies it in requests for further parts
 * @param bytes the size of the whole snapshot file, in bytes
 */
public record SnapshotPartHeader(long revision, long bytes) {

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or malformed
     */
    public static SnapshotPartHeader from(ExtFields fields) {
        return new SnapshotPartHeader(fields.requireLong(FieldName.REVISION), fields.requireLong(FieldName.BYTES));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.REVISION, revision)
                .add(FieldName.BYTES, bytes)
                .build();
    }
}
