package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#READ_HISTORY}. Names are not validated here.
 *
 * @param consumerGroup the group, or "" for the events of all groups or of a broker
 * @param topic the only topic to include, or "" for all topics
 * @param samples whether to read samples instead of events
 * @param sinceMillis the start of the time range, inclusive; 0 for no bound
 * @param untilMillis the end of the time range, inclusive; {@link Long#MAX_VALUE} for no bound
 * @param after the previous page's {@code next}, or "" for the first page
 * @param max the most positions in a page, 1 to {@link #MAX_LIMIT}; a page may have fewer
 * @param stepMillis the wanted time between samples, or 0 for all samples
 * @param brokerName the broker whose own events are read instead of a group's, or ""; {@code consumerGroup} is then ""
 * @param search a substring that names must contain in the events of all groups, ignoring case; or ""
 * @param kind the only kind of events to include, in any case; or ""
 * @param deletions whether to read only the events that deleted groups which have no position now
 */
public record HistoryRequestHeader(
        String consumerGroup,
        String topic,
        boolean samples,
        long sinceMillis,
        long untilMillis,
        String after,
        int max,
        long stepMillis,
        String brokerName,
        String search,
        String kind,
        boolean deletions) {

    public static final int MAX_DEFAULT = 1_000;
    public static final int MAX_LIMIT = 10_000;

    /** The value of {@link FieldName#STATUS} that asks for deletions. */
    private static final String DELETED = "deleted";

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static HistoryRequestHeader from(ExtFields fields) {
        long since = fields.nonNegativeOr(FieldName.SINCE_MILLIS, 0);
        long until = fields.nonNegativeOr(FieldName.UNTIL_MILLIS, Long.MAX_VALUE);
        if (until < since) {
            throw InvalidFieldException.bad(
                    FieldName.UNTIL_MILLIS, Long.toString(until), FieldName.SINCE_MILLIS + "=" + since + " or later");
        }
        int max = fields.get(FieldName.MAX) == null ? MAX_DEFAULT : fields.requireInt(FieldName.MAX);
        if (max < 1 || max > MAX_LIMIT) {
            throw InvalidFieldException.bad(FieldName.MAX, Integer.toString(max), "1 to " + MAX_LIMIT);
        }
        String status = fields.getOr(FieldName.STATUS, "");
        if (!status.isEmpty() && !status.equalsIgnoreCase(DELETED)) {
            throw InvalidFieldException.bad(FieldName.STATUS, status, DELETED);
        }
        boolean ofBroker = isOfBroker(fields);
        return new HistoryRequestHeader(
                ofBroker || isOfAllGroups(fields) ? "" : fields.require(FieldName.CONSUMER_GROUP),
                fields.getOr(FieldName.TOPIC, ""),
                fields.flag(FieldName.SAMPLES),
                since,
                until,
                fields.getOr(FieldName.AFTER, ""),
                max,
                fields.nonNegativeOr(FieldName.STEP_MILLIS, 0),
                ofBroker ? fields.require(FieldName.BROKER_NAME) : "",
                fields.getOr(FieldName.SEARCH, ""),
                fields.getOr(FieldName.KIND, ""),
                !status.isEmpty());
    }

    /** Returns whether a request asks for the events of all groups. */
    public static boolean isOfAllGroups(ExtFields fields) {
        return fields.get(FieldName.CONSUMER_GROUP) == null
                && fields.get(FieldName.BROKER_NAME) == null
                && !fields.flag(FieldName.SAMPLES);
    }

    /** Returns whether a request asks for a broker's events. Samples always need a group. */
    public static boolean isOfBroker(ExtFields fields) {
        return fields.get(FieldName.CONSUMER_GROUP) == null
                && fields.get(FieldName.BROKER_NAME) != null
                && !fields.flag(FieldName.SAMPLES);
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .addUnlessEmpty(FieldName.CONSUMER_GROUP, consumerGroup)
                .addUnlessEmpty(FieldName.BROKER_NAME, brokerName)
                .addUnlessEmpty(FieldName.TOPIC, topic)
                .addFlag(FieldName.SAMPLES, samples)
                .addUnless(FieldName.SINCE_MILLIS, sinceMillis, 0)
                .addUnless(FieldName.UNTIL_MILLIS, untilMillis, Long.MAX_VALUE)
                .addUnlessEmpty(FieldName.AFTER, after)
                .addUnless(FieldName.MAX, max, MAX_DEFAULT)
                .addUnless(FieldName.STEP_MILLIS, stepMillis, 0)
                .addUnlessEmpty(FieldName.SEARCH, search)
                .addUnlessEmpty(FieldName.KIND, kind)
                .addUnlessEmpty(FieldName.STATUS, deletions ? DELETED : "")
                .build();
    }
}
