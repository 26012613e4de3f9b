package io.tidemark.raft;

/**
 * The number of positions that commits and brokers may still create.
 *
 * @param positions at least 0
 * @param reason the message for a position beyond that number: the limit and the remedy
 */
public record FreeCapacity(long positions, String reason) {

    /** The capacity of a store that has no limit to check. */
    public static final FreeCapacity UNLIMITED = new FreeCapacity(Long.MAX_VALUE, "");
}
