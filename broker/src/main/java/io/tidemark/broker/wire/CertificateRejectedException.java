package io.tidemark.broker.wire;

import javax.net.ssl.SSLException;

/** A node's alert after a complete handshake. In TLS 1.3, a node checks the client's certificate only then. */
final class CertificateRejectedException extends SSLException {
    private static final long serialVersionUID = 1L;

    CertificateRejectedException(SSLException alert) {
        super(alert.getMessage(), alert);
    }
}
