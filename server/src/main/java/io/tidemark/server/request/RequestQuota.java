package io.tidemark.server.request;

import io.tidemark.raft.OffsetCommit;
import io.tidemark.server.access.Caller;
import io.tidemark.table.BrokerRows;

/** The limits that apply to a request's sender. Each {@code reject} method returns whether it rejected the request. */
public interface RequestQuota {

    /**
     * Counts the connection against the caller's account, and rejects the request if the account has too many
     * connections.
     */
    boolean reject(Caller caller, RequestExchange exchange);

    /** Rejects a commit that exceeds the sender's rate or position limits. */
    boolean reject(OffsetCommit commit, RequestExchange exchange);

    /** Rejects a request that sets more positions than the sender's rate allows. */
    boolean rejectTooFast(int positions, RequestExchange exchange);

    /**
     * Returns the new positions of a broker's write that exceed the table's capacity or the sender's position limit, or would use the reserve. The
     * rest of the write is still allowed.
     */
    Excess excess(BrokerRows rows);

    /** Returns whether an account signed the current request. */
    boolean isSigned();
}
