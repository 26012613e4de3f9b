package io.tidemark.cli.connect;

import io.tidemark.client.TlsOptions;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.PemFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The TLS options of a command. */
final class TlsArguments {

    private static final String TLS = "--tls";
    private static final String AUTHORITIES = "--tls-ca";
    private static final String CERTIFICATE = "--tls-cert";
    private static final String KEY = "--tls-key";

    /** The environment variable that supplies each option's default. */
    static final Map<String, String> VARIABLES = Map.of(
            TLS, "TIDEMARK_TLS",
            AUTHORITIES, "TIDEMARK_TLS_CA",
            CERTIFICATE, "TIDEMARK_TLS_CERT",
            KEY, "TIDEMARK_TLS_KEY");

    @Option(
            names = TLS,
            fallbackValue = "true", // otherwise the flag would invert a default of true
            description = {
                "Connect with TLS. Implied by the other --tls-* options, which take PEM files.",
                "Defaults: TIDEMARK_TLS=true, TIDEMARK_TLS_CA, ..."
            })
    private boolean tls;

    @Option(
            names = AUTHORITIES,
            paramLabel = "FILE",
            description = "The CA certificates to trust for the nodes, instead of the JVM's trust store.")
    private @Nullable Path authorities;

    @Option(names = CERTIFICATE, paramLabel = "FILE", description = "The client certificate to present to the nodes.")
    private @Nullable Path certificate;

    @Option(names = KEY, paramLabel = "FILE", description = "The client certificate's private key.")
    private @Nullable Path key;

    /**
     * Returns the TLS options, or empty if TLS is off.
     *
     * @throws PemException if a file is missing or unusable; the message names it
     */
    Optional<TlsOptions> options() throws PemException {
        if (!tls && authorities == null && certificate == null && key == null) {
            return Optional.empty();
        }
        TlsOptions options = TlsOptions.trustingSystem();
        if (authorities != null) {
            PemFile.read(authorities).certificates();
            options = TlsOptions.trusting(authorities);
        }
        if (certificate != null && key != null) {
            options = options.withCertificate(certificate, key);
            options.own().orElseThrow().read();
        } else if (certificate != null) {
            throw new PemException(
                    certificate, "no private key was given for this certificate; pass it with " + KEY, null);
        } else if (key != null) {
            throw new PemException(key, "no certificate was given for this key; pass it with " + CERTIFICATE, null);
        }
        return Optional.of(options);
    }
}
