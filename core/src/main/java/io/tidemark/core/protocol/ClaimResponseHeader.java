package io.tidemark.core.protocol;

/**
 * The fields of a successful response to {@link RequestCode#DESCRIBE_CLAIM}. If the broker has no claim, all components
 * except {@code revision} are 0, false or "".
 *
 * @param revision the index at which the claim was read
 * @param token the revision of the entry that created the claim
 * @param epoch RocketMQ's master epoch or DLedger term, or 0 if the broker has neither
 * @param owner the claimant's address
 * @param session the number that the claimant chose for this claim
 * @param acting whether the claimant is a slave acting as master
 * @param sequence the sequence number of the last write under this token, or 0
 * @param idleMillis the time since the claim or its last write
 * @param mark the last mark written, or 0
 * @param markEpoch the epoch of the claim that wrote {@code mark}
 * @param logPosition the position in the broker's commit log up to which the stored offsets depend on that log
 * @param skipped the number of rejected positions, as last reported with a mark
 * @param lineage the message log that the stored positions refer to, or ""
 * @param observing whether the broker applies no changes made in Tidemark
 */
public record ClaimResponseHeader(
        long revision,
        long token,
        long epoch,
        String owner,
        long session,
        boolean acting,
        long sequence,
        long idleMillis,
        long mark,
        long markEpoch,
        long logPosition,
        long skipped,
        String lineage,
        boolean observing) {

    /** Creates the header for a broker without a claim. */
    public static ClaimResponseHeader unclaimed(long revision) {
        return new ClaimResponseHeader(revision, 0, 0, "", 0, false, 0, 0, 0, 0, 0, 0, "", false);
    }

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static ClaimResponseHeader from(ExtFields fields) {
        long revision = fields.requireLong(FieldName.REVISION);
        long token = fields.requireLong(FieldName.TOKEN);
        if (token == 0) {
            return unclaimed(revision);
        }
        return new ClaimResponseHeader(
                revision,
                token,
                fields.requireLong(FieldName.EPOCH),
                fields.require(FieldName.OWNER),
                fields.requireLong(FieldName.SESSION),
                fields.flag(FieldName.ACTING),
                fields.requireLong(FieldName.SEQUENCE),
                fields.requireLong(FieldName.IDLE_MILLIS),
                fields.requireLong(FieldName.MARK),
                fields.requireLong(FieldName.MARK_EPOCH),
                fields.requireLong(FieldName.LOG_POSITION),
                fields.requireLong(FieldName.SKIPPED),
                fields.getOr(FieldName.LINEAGE, ""),
                fields.flag(FieldName.OBSERVING));
    }

    public ExtFields toFields() {
        ExtFields.Builder fields =
                ExtFields.builder().add(FieldName.REVISION, revision).add(FieldName.TOKEN, token);
        if (token == 0) {
            return fields.build();
        }
        if (!lineage.isEmpty()) {
            fields.add(FieldName.LINEAGE, lineage);
        }
        return fields.add(FieldName.EPOCH, epoch)
                .add(FieldName.OWNER, owner)
                .add(FieldName.SESSION, session)
                .addFlag(FieldName.ACTING, acting)
                .add(FieldName.SEQUENCE, sequence)
                .add(FieldName.IDLE_MILLIS, idleMillis)
                .add(FieldName.MARK, mark)
                .add(FieldName.MARK_EPOCH, markEpoch)
                .add(FieldName.LOG_POSITION, logPosition)
                .add(FieldName.SKIPPED, skipped)
                .addFlag(FieldName.OBSERVING, observing)
                .build();
    }
}
