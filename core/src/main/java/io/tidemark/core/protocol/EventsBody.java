package io.tidemark.core.protocol;

import java.util.List;
import java.util.Objects;

/**
 * The JSON body of a successful response to {@link RequestCode#READ_HISTORY} (newest first) or
 * {@link RequestCode#READ_OPERATION}. An event with many positions may continue on the next page, with the same
 * revision. Decoders skip unknown members.
 *
 * @param knownSinceMillis the time from which the responding node has history
 * @param complete whether the node's history has no gap in what was asked for
 * @param next the cursor for the next page, or "" on the last page. A page before the last may be empty.
 */
public record EventsBody(List<Event> events, long knownSinceMillis, boolean complete, String next) {

    public EventsBody {
        events = List.copyOf(events);
        Objects.requireNonNull(next, "next");
    }

    /**
     * One log entry that history recorded.
     *
     * @param kind SET, RESET, IMPORT, DELETE, CLONE, UNDO, BOOKMARK, CLAIM or REWIND; later versions may add kinds
     * @param account the account that made the change, or "" if the entry does not name one
     * @param address the IP address that the change came from, or ""
     * @param operation the number that all entries of one operation share, or 0
     * @param undoes the revision that the entry undoes, or 0
     * @param positions how many positions the entry changed in all groups
     * @param changes the changed positions that were asked for
     * @param subject what the entry named besides positions, such as "bookmark before-deploy"; or ""
     * @param group the group under which the event is listed. It is "" for an event of no group, and in an operation
     */
    public record Event(
            long revision,
            long timeMillis,
            String kind,
            String account,
            String address,
            String reason,
            long operation,
            long undoes,
            long positions,
            List<Change> changes,
            String subject,
            String group) {

        public Event {
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(account, "account");
            Objects.requireNonNull(address, "address");
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(subject, "subject");
            changes = List.copyOf(changes);
            group = Objects.requireNonNullElse(group, "");
        }

        /** Creates an event without a subject or group. */
        public Event(
                long revision,
                long timeMillis,
                String kind,
                String account,
                String address,
                String reason,
                long operation,
                long undoes,
                long positions,
                List<Change> changes) {
            this(revision, timeMillis, kind, account, address, reason, operation, undoes, positions, changes, "", "");
        }
    }

    /**
     * The old and new offset of one position. An offset of -1 means that the position did not exist.
     *
     * @param broker "" for the default broker
     */
    public record Change(String broker, String topic, String group, int queueId, long before, long after) {

        public Change {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(topic, "topic");
            Objects.requireNonNull(group, "group");
        }
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static EventsBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, EventsBody.class, "not a list of events");
    }
}
