package io.tidemark.server.settings;

/**
 * Per-client limits that keep one client from starving the others. 0 means unlimited.
 *
 * @param connectionsPerAddressMax connections from one IP address
 * @param connectionsPerAccountMax connections on which one account has signed a request
 * @param commitsPerSecondPerAddressMax positions committed per second from one IP address
 * @param commitsPerSecondPerAccountMax positions committed per second by one account
 * @param newPositionsPerHourPerAddressMax positions created per hour by commits from one IP address
 * @param positionsMax positions in the table
 * @param positionsReserved the last part of {@code positionsMax}, in which commits cannot create positions but resets
 *     can
 */
public record LimitSettings(
        int connectionsPerAddressMax,
        int connectionsPerAccountMax,
        int commitsPerSecondPerAddressMax,
        int commitsPerSecondPerAccountMax,
        int newPositionsPerHourPerAddressMax,
        long positionsMax,
        long positionsReserved) {

    /** No limits. */
    public static final LimitSettings NONE = new LimitSettings(0, 0, 0, 0, 0, Long.MAX_VALUE, 0);
}
