package io.tidemark.history;

import io.tidemark.advice.BrokerEvent;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.Author;
import java.util.List;

/**
 * A log entry that was an operator's change or a claim, or that moved a position back or removed one.
 *
 * @param author for a consumer's or broker's change, only the kind is known
 * @param subject what the entry named besides positions, such as "bookmark before-deploy" or "broker broker-a"; or ""
 * @param positions the number of positions recorded for the entry, in all groups
 * @param truncated whether the entry changed more positions than can be recorded; it cannot be undone then
 * @param changes the positions in this page, ordered by group, topic, broker and queue id
 * @param group the group under which the event is listed; "" if it belongs to no group or is read as part of an operation
 */
public record RecordedEvent(
        long revision,
        long timeMillis,
        Author author,
        String subject,
        long positions,
        boolean truncated,
        List<Change> changes,
        String group) {

    /** Creates an event that is not listed under a group. */
    public RecordedEvent(
            long revision,
            long timeMillis,
            Author author,
            String subject,
            long positions,
            boolean truncated,
            List<Change> changes) {
        this(revision, timeMillis, author, subject, positions, truncated, changes, "");
    }

    /** Returns this event as listed under a group. */
    public RecordedEvent under(String name) {
        return new RecordedEvent(revision, timeMillis, author, subject, positions, truncated, changes, name);
    }

    /** Returns the subject of a broker's events; "" is the default broker. */
    public static String subjectOf(String broker) {
        return BrokerEvent.subjectOf(broker);
    }

    /** A position's offset before and after an entry; {@link io.tidemark.table.OffsetView#NONE} for none. */
    public record Change(PositionKey key, long before, long after) {}
}
