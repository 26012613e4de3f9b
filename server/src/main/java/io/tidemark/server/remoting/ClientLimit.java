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

    /**
     * Returns this limit's key in {@code tidemark.conf}. For an account-only limit, returns its key in the accounts
     * file.
     */
    public String setting() {
        return setting;
    }
}
