package io.tidemark.history;

/**
 * Selects the history of a group, of all groups or of a broker between two times, both inclusive.
 *
 * @param group a group, or {@link OffsetHistory#ALL_GROUPS} in a range of events
 * @param topic a topic, or "" for all
 * @param sinceMillis 0 for as far back as history is known
 * @param untilMillis {@link Long#MAX_VALUE} for the present
 * @param subject the only {@linkplain RecordedEvent#subject subject} of events to include, or "" for all
 */
public record HistoryRange(
        String group, String topic, long sinceMillis, long untilMillis, String subject, EventFilter filter) {

    /** Selects a group's history, with events of any subject. */
    public HistoryRange(String group, String topic, long sinceMillis, long untilMillis) {
        this(group, topic, sinceMillis, untilMillis, "", EventFilter.NONE);
    }

    /** Selects a broker's claims and notices. History lists them under the empty group, because they have no positions. */
    public static HistoryRange ofBroker(String broker, long sinceMillis, long untilMillis) {
        return new HistoryRange("", "", sinceMillis, untilMillis, RecordedEvent.subjectOf(broker), EventFilter.NONE);
    }

    /** Selects all that is known of a group. */
    public static HistoryRange of(String group) {
        return new HistoryRange(group, "", 0, Long.MAX_VALUE);
    }

    /** Returns this range with another filter of events. */
    public HistoryRange with(EventFilter other) {
        return new HistoryRange(group, topic, sinceMillis, untilMillis, subject, other);
    }
}
