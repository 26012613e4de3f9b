/**
 * The node process: its entry point, startup, shutdown and log handling. It wires the store from {@code raft} to the
 * client and HTTP ports. May use every other package of the server.
 */
@NullMarked
package io.tidemark.server;

import org.jspecify.annotations.NullMarked;
