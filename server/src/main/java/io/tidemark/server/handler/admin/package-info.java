/**
 * Handlers for node status, membership, leadership, format levels, snapshots and the list of brokers. May use {@code request}.
 *
 * <p>Internal: types are public only for the other packages of the server.
 */
@NullMarked
package io.tidemark.server.handler.admin;

import org.jspecify.annotations.NullMarked;
