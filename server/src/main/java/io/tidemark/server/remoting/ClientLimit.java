package io.tidemark.server.remoting;

/** A limit for which a client's connection or commit can be rejected, with the setting that configures it. */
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

    /** Returns the key in {@code tidemark.conf}, or in the accounts file for a limit that only accounts have. */
    public String setting() {
        return setting;
    }
}
