package io.tidemark.client;

import java.util.List;

/** A group's status and lag, in total and per position. */
public sealed interface GroupLagDescription permits Results.GroupPositions {

    /** Returns the totals. */
    GroupLag group();

    /** Returns the positions on all brokers, ordered by topic, broker and queue. */
    List<PositionLag> positions();

    /** Returns the queues that have messages but no offset of the group, at most 10,000. Each has the offset -1. */
    List<PositionLag> queuesWithoutOffset();

    /** Returns what to do about the group; nothing if it needs no attention. */
    List<NextStep> nextSteps();

    /** Returns the revision of the first page; later pages of a large group may be newer. */
    long revision();

    /** Returns whether newer commits may have been acknowledged before the read, see {@link ReadOptions#stale}. */
    boolean stale();
}
