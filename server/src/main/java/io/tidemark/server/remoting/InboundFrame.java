package io.tidemark.server.remoting;

import io.tidemark.core.protocol.RemotingCommand;

/**
 * A decoded command and the size of its frame.
 *
 * @param bytes the size of the frame, including the length prefix
 */
record InboundFrame(RemotingCommand command, int bytes) {}
