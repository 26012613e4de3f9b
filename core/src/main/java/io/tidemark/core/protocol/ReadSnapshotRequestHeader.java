package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#READ_SNAPSHOT}.
 *
 * @param revision the snapshot's revision from an earlier response, or {@link #NEW} to take a new snapshot
 * @param from the byte offset in the snapshot file at which the part starts
 */
public record ReadSnapshotRequestHeader(long revision, long from) {

    /** Requests a new snapshot, which includes every write acknowledged before the request. */
    public static final long NEW = 0;

    /** The request for the first part of a new snapshot. */
    public static final ReadSnapshotRequestHeader FIRST = new ReadSnapshotRequestHeader(NEW, 0);

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is malformed, or only one of the two fields is present
     */
    public static ReadSnapshotRequestHeader from(ExtFields fields) {
        if (fields.get(FieldName.REVISION) == null && fields.get(FieldName.FROM) == null) {
            return FIRST;
        }
        return new ReadSnapshotRequestHeader(
                fields.requireAtLeast(FieldName.REVISION, 1), fields.requireAtLeast(FieldName.FROM, 0));
    }

    public ExtFields toFields() {
        return revision == NEW
                ? ExtFields.EMPTY
                : ExtFields.builder()
                        .add(FieldName.REVISION, revision)
                        .add(FieldName.FROM, from)
                        .build();
    }
}
