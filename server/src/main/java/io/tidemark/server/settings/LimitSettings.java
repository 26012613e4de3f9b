package io.tidemark.server.settings;

/**
 * What one client may take of a node, so that something is left for the others. 0 is no limit.
 *
 * @param connectionsPerAddressMax connections from one IP address
 * @param connectionsPerAccountMax connections on which one account has signed a request
 * @param commitsPerSecondPerAddressMax positions that are committed from one IP address
 * @param commitsPerSecondPerAccountMax positions that one account commits
 * @param newPositionsPerHourPerAddressMax positions that commits from one IP address create
 * @param positionsMax positions in the table
 * @param positionsReserved the last of them, in which not everybody may create new ones
 */
public record LimitSettings(
        int connectionsPerAddressMax,
        int connectionsPerAccountMax,
        int commitsPerSecondPerAddressMax,
        int commitsPerSecondPerAccountMax,
        int newPositionsPerHourPerAddressMax,
        long positionsMax,
        long positionsReserved) {

    /** No limit at all. */
    public static final LimitSettings NONE = new LimitSettings(0, 0, 0, 0, 0, Long.MAX_VALUE, 0);
}
