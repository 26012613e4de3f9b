package io.tidemark.core.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The fields common to responses. Commit responses and error responses have no other fields.
 *
 * @param revision the log index of the write or of the table that was read, or {@link #NO_REVISION} for an error that
 *     has no revision
 * @param stale whether the read was stale rather than linearizable
 * @param errorKind the reason for the failure; null on success, or if this version does not know the kind
 */
public record AnswerHeader(
        long revision, boolean stale, @Nullable ErrorKind errorKind) {

    public static final long NO_REVISION = -1;

    /** Creates the header for a successful write or linearizable read. */
    public static AnswerHeader success(long revision) {
        return new AnswerHeader(revision, false, null);
    }

    /** Creates the header for a successful read. */
    public static AnswerHeader read(long revision, boolean stale) {
        return new AnswerHeader(revision, stale, null);
    }

    /** Creates the header for an error without a revision. */
    public static AnswerHeader error(ErrorKind kind) {
        return new AnswerHeader(NO_REVISION, false, kind);
    }

    /** Creates the header for a read of a missing position: {@link ErrorKind#NOT_FOUND}, or its stale counterpart. */
    public static AnswerHeader notFound(long revision, boolean stale) {
        return new AnswerHeader(revision, stale, stale ? ErrorKind.STALE_NOT_FOUND : ErrorKind.NOT_FOUND);
    }

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is malformed
     */
    public static AnswerHeader from(ExtFields fields) {
        String kind = fields.get(FieldName.ERROR_KIND);
        return new AnswerHeader(
                fields.get(FieldName.REVISION) == null ? NO_REVISION : fields.requireLong(FieldName.REVISION),
                fields.flag(FieldName.STALE),
                kind == null ? null : ErrorKind.named(kind));
    }

    public ExtFields toFields() {
        ExtFields.Builder fields = ExtFields.builder();
        if (revision != NO_REVISION) {
            fields.add(FieldName.REVISION, revision);
        }
        fields.addFlag(FieldName.STALE, stale);
        if (errorKind != null) {
            fields.add(FieldName.ERROR_KIND, errorKind.name());
        }
        return fields.build();
    }
}
