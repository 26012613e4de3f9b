/**
 * Histories of the requests in the package io.tidemark.server.handler.broker, one per broker, and their checkers. Each write and
 * each reset has an offset of its own, so that a read identifies the request that it saw.
 */
@NullMarked
package io.tidemark.failover.history.broker;

import org.jspecify.annotations.NullMarked;
