package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#READ_SNAPSHOT}.
 *
 * @param revision the snapshot's revision from an earlier response, or {@link #NEW} to take a new snapshot
 * @param from the byte offset in the snapshot file at which the part starts
 * @param formatLevelMax the highest format level whose snapshots the client can read; without the field, any
 */
public record ReadSnapshotRequestHeader(long revision, long from, long formatLevelMax) {

    /** Requests a new snapshot, which includes every write acknowledged before the request. */
    public static final long NEW = 0;

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is malformed, or only one of the two fields is present
     */
    public static ReadSnapshotRequestHeader from(ExtFields fields) {
        long level = fields.nonNegativeOr(FieldName.FORMAT_LEVEL_MAX, Long.MAX_VALUE);
        if (fields.get(FieldName.REVISION) == null && fields.get(FieldName.FROM) == null) {
            return new ReadSnapshotRequestHeader(NEW, 0, level);
        }
        return new ReadSnapshotRequestHeader(
                fields.requireAtLeast(FieldName.REVISION, 1), fields.requireAtLeast(FieldName.FROM, 0), level);
    }

    public ExtFields toFields() {
        ExtFields.Builder fields = ExtFields.builder();
        if (revision != NEW) {
            fields.add(FieldName.REVISION, revision).add(FieldName.FROM, from);
        }
        return fields.add(FieldName.FORMAT_LEVEL_MAX, formatLevelMax).build();
    }
}
