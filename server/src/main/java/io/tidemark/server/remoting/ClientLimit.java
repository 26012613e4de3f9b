package io.tidemark.server.remoting;

/**
 * What a client can be refused for because of its number or its size, by the setting that says how much is too much.
 */
public enum ClientLimit {
    CONNECTIONS("connectionsMax"),
    ADDRESS_CONNECTIONS("connectionsPerAddressMax"),
    ACCOUNT_CONNECTIONS("connectionsPerAccountMax"),
    ADDRESS_COMMITS("commitsPerSecondPerAddressMax"),
    ACCOUNT_COMMITS("commitsPerSecondPerAccountMax"),
    NEW_POSITIONS("positionsReserved"),
    ADDRESS_POSITIONS("newPositionsPerHourPerAddressMax"),
    ACCOUNT_POSITIONS("ACCOUNT.positionsMax");

    private final String setting;

    ClientLimit(String setting) {
        this.setting = setting;
    }

    /** The key in {@code tidemark.conf}; of what only accounts have, that in their file. */
    public String setting() {
        return setting;
    }
}
