package io.tidemark.client;

import io.tidemark.core.tls.IdentityFiles;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A client's TLS settings. The files are in PEM format. Changed files are reloaded when a connection is opened.
 *
 * <pre>{@code
 * TlsOptions.trusting(Path.of("ca.crt")).withCertificate(Path.of("billing.crt"), Path.of("billing.key"));
 * }</pre>
 *
 * @param authorities the CA certificates to trust for the nodes; empty for the JVM's trust store
 * @param own the client's certificate and key; empty for none
 * @param hostNameVerification whether a node's certificate must be for the host that the client connects to
 */
public record TlsOptions(Optional<Path> authorities, Optional<IdentityFiles> own, boolean hostNameVerification) {

    private static final TlsOptions SYSTEM = new TlsOptions(Optional.empty(), Optional.empty(), true);

    /** Returns options that trust the JVM's default certificate authorities (CAs). */
    public static TlsOptions trustingSystem() {
        return SYSTEM;
    }

    /** Returns options that trust only the CAs in this file. */
    public static TlsOptions trusting(Path authorities) {
        return new TlsOptions(Optional.of(authorities), Optional.empty(), true);
    }

    /** Returns a copy that presents this client certificate to nodes that request one. */
    public TlsOptions withCertificate(Path certificate, Path key) {
        return withCertificate(certificate, key, "");
    }

    /** As {@link #withCertificate(Path, Path)}, with a key that is encrypted. */
    public TlsOptions withCertificate(Path certificate, Path key, String keyPassword) {
        return new TlsOptions(
                authorities, Optional.of(new IdentityFiles(certificate, key, keyPassword)), hostNameVerification);
    }

    /**
     * Returns a copy that accepts a certificate for any host. Any holder of a certificate from a trusted CA can then
     * impersonate a node, so use this only if that CA issues certificates to the nodes alone.
     */
    public TlsOptions withoutHostNameVerification() {
        return new TlsOptions(authorities, own, false);
    }
}
