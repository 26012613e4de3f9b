package io.tidemark.server.settings;

/** RocketMQ's three TLS modes for the client port. */
enum TlsMode {
    /** Plaintext connections only. */
    DISABLED,
    /** Plaintext and TLS, distinguished by a connection's first byte. */
    PERMISSIVE,
    /** TLS connections only. */
    ENFORCING
}
