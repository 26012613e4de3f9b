package io.tidemark.server.settings;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the client port.
 *
 * @param address the local address to bind to
 * @param port the port to bind to; 0 lets the system choose
 * @param connectionsMax the limit on concurrent connections; further ones are closed when accepted
 * @param limits the per-client limits
 * @param connectionIdle the idle timeout of a connection, and the timeout for receiving one frame
 * @param connectionRequestsMax requests in flight above which a connection is not read
 * @param connectionRequestBytesMax the same limit in frame bytes
 * @param frameBytesMax the maximum size of a whole frame
 * @param stalledBytesMax the limit on partial frames and unwritten responses across all connections, in bytes
 * @param writeBufferHighBytes unwritten bytes above which a connection is not read
 * @param writeBufferLowBytes unwritten bytes below which reading resumes
 * @param workerThreads the number of event loops that serve connections
 * @param tls the TLS settings; empty if TLS is off
 */
public record ListenSettings(
        String address,
        int port,
        int connectionsMax,
        LimitSettings limits,
        Duration connectionIdle,
        int connectionRequestsMax,
        int connectionRequestBytesMax,
        int frameBytesMax,
        int stalledBytesMax,
        int writeBufferHighBytes,
        int writeBufferLowBytes,
        int workerThreads,
        Optional<TlsSettings> tls) {}
