package io.tidemark.server.remoting;

import io.tidemark.core.protocol.ErrorKind;

/** Receives request events for metrics. Called on event loops, so it must not block or throw. */
public interface RequestObserver {

    /**
     * Reports responses that were flushed to one connection together.
     *
     * @param responses the number of completed requests, including oneway requests, which get no response
     * @param nanos how long the oldest of the responses waited to be flushed
     */
    default void completed(int responses, long nanos) {}

    /** Reports a request that ended with an error, including a oneway request. */
    default void failed(ErrorKind kind) {}

    /** Reports a connection that was closed, or a request that was rejected, because of a client limit. */
    default void limited(ClientLimit limit) {}

    /** Reports that a client has stored and verified a scheduled backup. */
    default void backedUp() {}
}
