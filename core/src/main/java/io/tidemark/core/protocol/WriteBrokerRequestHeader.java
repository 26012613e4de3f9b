package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#WRITE_BROKER_OFFSETS}.
 *
 * @param token the token of the writer's claim
 * @param sequence a number above that of every earlier write under this token
 * @param seen the revision up to which the broker has applied the changes from its watch
 * @param logPosition the position in the broker's commit log up to which the offsets depend on that log
 * @param mark the number that dates the stored positions, or {@link #NO_MARK}
 * @param skipped the number of the broker's positions that Tidemark rejected; ignored without a mark
 * @param lineage the message log that the positions refer to, 1 to 1,024 printable ASCII characters; "" if absent
 * @param observing whether the broker applies no changes made in Tidemark
 */
public record WriteBrokerRequestHeader(
        String brokerName,
        long token,
        long sequence,
        long seen,
        long logPosition,
        long mark,
        long skipped,
        String lineage,
        boolean observing) {
    /*
     * A lineage is 1 to 1,024 printable ASCII characters that nodes store and do not interpret. The plug-in defines its syntax.
     *
     * A write with lineage replaces the claim's lineage, with or without mark, unless the write is behind. A write without lineage removes
     * it, because that writer does not maintain it. The lineage counts towards the size of the log entry.
     *
     * A write with kind is a change that an admin tool made at the broker. It has the effect of any other write, and is also an event with
     * the writer's account, unless it changes no row. It needs all of these fields:
     *
     * - kind: reset, clone, delete, or rewind for the offsets of a deleted topic
     * - address, reason: the tool's address, and a description; 1 to 256 printable ASCII characters each
     * - operation: a random number above 0 that all writes of one command share
     * - previous: the broker's offsets just before the change, as rows in Base64. They are the event's old offsets; a written position
     *   that is not listed was created
     *
     * After outcome unknown, the plug-in resends such a write with the same sequence, so that only one copy is applied.
     *
     * An observer's writes have observing=true. Each write that is not fenced sets or clears the claim's observing, even if the write is
     * behind. FORGET_BROKER clears it too.
     *
     * A node rejects an operator's change of an observing broker. Other commits and ADVANCE_BROKER_OFFSETS are applied as usual. The state
     * machine does not check, so a change can pass just after the broker's first observing write. It then becomes an unseen change.
     */

    /** The {@link #mark} of a request without that field. */
    public static final long NO_MARK = -1;

    private static final int LINEAGE_LENGTH_MAX = 1_024;

    /** Creates a header that has no lineage and is not observing. */
    public WriteBrokerRequestHeader(
            String brokerName, long token, long sequence, long seen, long logPosition, long mark, long skipped) {
        this(brokerName, token, sequence, seen, logPosition, mark, skipped, "", false);
    }

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static WriteBrokerRequestHeader from(ExtFields fields) {
        String lineage = fields.get(FieldName.LINEAGE);
        return new WriteBrokerRequestHeader(
                fields.require(FieldName.BROKER_NAME),
                fields.requireAtLeast(FieldName.TOKEN, 0),
                fields.requireAtLeast(FieldName.SEQUENCE, 0),
                fields.requireAtLeast(FieldName.SEEN, 0),
                fields.requireAtLeast(FieldName.LOG_POSITION, 0),
                fields.nonNegativeOr(FieldName.MARK, NO_MARK),
                fields.nonNegativeOr(FieldName.SKIPPED, 0),
                lineage == null ? "" : PrintableText.require(FieldName.LINEAGE, lineage, LINEAGE_LENGTH_MAX),
                fields.flag(FieldName.OBSERVING));
    }

    public ExtFields toFields() {
        ExtFields.Builder fields = ExtFields.builder().add(FieldName.BROKER_NAME, brokerName);
        if (!lineage.isEmpty()) {
            fields.add(FieldName.LINEAGE, lineage);
        }
        fields.add(FieldName.LOG_POSITION, logPosition);
        if (mark != NO_MARK) {
            fields.add(FieldName.MARK, mark);
        }
        fields.addFlag(FieldName.OBSERVING, observing).add(FieldName.SEEN, seen).add(FieldName.SEQUENCE, sequence);
        if (skipped != 0) {
            fields.add(FieldName.SKIPPED, skipped);
        }
        return fields.add(FieldName.TOKEN, token).build();
    }
}
