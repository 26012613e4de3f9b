package io.tidemark.client;

import io.tidemark.core.protocol.NodeStatusBody;
import java.util.Optional;

/**
 * One server's status, or the reason why it is missing.
 *
 * @param address the address that was queried
 * @param status the server's status; empty if the request failed
 * @param failure why the request failed; "" if it succeeded
 */
public record NodeReport(ServerAddress address, Optional<NodeStatusBody> status, String failure) {}
