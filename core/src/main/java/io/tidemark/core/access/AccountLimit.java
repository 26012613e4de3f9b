package io.tidemark.core.access;

/** A limit that the accounts file can override per account. */
public enum AccountLimit {
    /** Maximum number of connections per node that carry the account's signed requests. */
    CONNECTIONS("connectionsMax"),
    /** Maximum number of positions committed per second through each node. */
    COMMITS("commitsPerSecondMax"),
    /**
     * Maximum number of positions that the account may commit to, regardless of which account created them. At this
     * limit it cannot create new positions.
     */
    POSITIONS("positionsMax");

    private final String key;

    AccountLimit(String key) {
        this.key = key;
    }

    /** Returns the key that follows the account name and a dot in the accounts file. */
    public String key() {
        return key;
    }
}
