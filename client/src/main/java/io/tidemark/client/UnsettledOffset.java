package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/**
 * An offset that was sent with an unknown outcome, and that the receiving node may still apply. If a newer offset were
 * sent over another connection meanwhile, the old one could be applied last and move the position back.
 *
 * <p>So until this offset is settled, a different offset may be sent only over the same connection, because a node
 * applies one connection's commits of a position in order. The same offset may be sent anywhere, because the order then
 * does not matter. The offset is settled once any running node must have processed it.
 *
 * @param connection the connection that it was sent over; null if there were several
 * @param offset the offset that was sent; null if there were several
 * @param untilNanos when it is settled, as a {@link System#nanoTime} value
 */
record UnsettledOffset(
        @Nullable RemotingChannel connection, @Nullable Long offset, long untilNanos) {

    boolean allows(RemotingChannel next, long nextOffset, long nowNanos) {
        Long same = offset;
        return isSettled(nowNanos) || next == connection || (same != null && same == nextOffset);
    }

    boolean isSettled(long nowNanos) {
        return nowNanos - untilNanos >= 0;
    }

    /** Merges this with a later unsettled offset of the same position. */
    UnsettledOffset and(UnsettledOffset later) {
        return new UnsettledOffset(
                connection == later.connection ? connection : null,
                offset != null && offset.equals(later.offset) ? offset : null,
                later.untilNanos);
    }
}
