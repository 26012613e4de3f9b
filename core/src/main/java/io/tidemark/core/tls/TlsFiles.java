package io.tidemark.core.tls;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The PEM files that configure TLS on a port.
 *
 * @param own the port's certificate and key
 * @param trusted the CA certificates that must have issued the peer's certificate; empty if no peer certificate is
 *     required
 */
public record TlsFiles(IdentityFiles own, Optional<Path> trusted) {

    /** Returns the paths of all files. */
    public List<Path> paths() {
        return Stream.concat(Stream.of(own.certificate(), own.key()), trusted.stream())
                .toList();
    }

    /** Returns the trusted CA certificates, or an empty list if no CA file is configured. */
    public List<X509Certificate> authorities() throws PemException {
        return trusted.isPresent() ? PemFile.read(trusted.get()).certificates() : List.of();
    }
}
