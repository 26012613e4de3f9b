package io.tidemark.broker.wire;

/** One node's response to a {@link Survey}. */
final class Vote {
    /** The entry of {@code tidemarkServers} that led to the node, as host:port. */
    final String server;

    final NodeDescription node;

    /** Whether this broker or its master owns the claim there. Another cluster can have a broker of the same name. */
    final boolean hasOwnClaim;

    Vote(String server, NodeDescription node, boolean hasOwnClaim) {
        this.server = server;
        this.node = node;
        this.hasOwnClaim = hasOwnClaim;
    }
}
