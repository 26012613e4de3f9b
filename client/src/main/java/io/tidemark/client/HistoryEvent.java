package io.tidemark.client;

import java.time.Instant;
import java.util.List;

/** One log entry in the history: an operator's change, a claim, or a backward move by a consumer or broker. */
public sealed interface HistoryEvent permits Results.Event {

    /** The kind of change. */
    enum Kind {
        SET,
        RESET,
        IMPORT,
        DELETE,
        CLONE,
        UNDO,
        BOOKMARK,
        CLAIM,
        /** A backward move by a consumer or broker. */
        REWIND,
        /** A kind that this client does not know, from a newer node. */
        OTHER
    }

    /** Returns the entry's revision, which {@link History#operation} accepts. */
    long revision();

    /** Returns the entry's time, by the leader's clock. */
    Instant time();

    /** Returns the kind of change. */
    Kind kind();

    /** Returns the account that made the change, or "" if there is none or it was not recorded. */
    String account();

    /** Returns the address that the change came from, or "" if it was not recorded. */
    String address();

    /** Returns the reason that the author gave, or "". It is arbitrary text, so escape it for display. */
    String reason();

    /** Returns the {@link Operation#id} that the entries of one operation share, or 0. */
    long operation();

    /** Returns the revision that this change undid, or 0. */
    long undoes();

    /** Returns what the entry named besides positions, such as "bookmark before-deploy", or "". For display only. */
    String subject();

    /**
     * Returns the group under which the event is listed. It is "" in the result of {@link History#operation}, and for an
     * event of no group, such as a broker's claim.
     */
    String group();

    /** Returns the changes of the positions that were queried. */
    List<OffsetChange> changes();

    /**
     * Returns the number of positions in the whole entry, including those of other groups. If an account that may not
     * read all groups queries all groups, it is the number of {@link #changes}.
     */
    long positions();
}
