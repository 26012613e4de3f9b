package io.tidemark.cli.connect;

import io.tidemark.client.TlsOptions;
import io.tidemark.core.tls.PemException;
import io.tidemark.core.tls.PemFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a command speaks TLS with the nodes, if it does. */
final class TlsArguments {

    private static final String TLS = "--tls";
    private static final String AUTHORITIES = "--tls-ca";
    private static final String CERTIFICATE = "--tls-cert";
    private static final String KEY = "--tls-key";

    /** Environment variables that stand for options which are not given. */
    static final Map<String, String> VARIABLES = Map.of(
            TLS, "TIDEMARK_TLS",
            AUTHORITIES, "TIDEMARK_TLS_CA",
            CERTIFICATE, "TIDEMARK_TLS_CERT",
            KEY, "TIDEMARK_TLS_KEY");

    @Option(
            names = TLS,
            fallbackValue = "true", // also when the variable says so already
            description = {
                "Speak TLS with the nodes. The files below, in PEM, imply it.",
                "Default of each: TIDEMARK_TLS=true, TIDEMARK_TLS_CA, ..."
            })
    private boolean tls;

    @Option(
            names = AUTHORITIES,
            paramLabel = "FILE",
            description = "Whom the nodes' certificates must come from, instead of those that Java trusts.")
    private @Nullable Path authorities;

    @Option(names = CERTIFICATE, paramLabel = "FILE", description = "The certificate to show to the nodes.")
    private @Nullable Path certificate;

    @Option(names = KEY, paramLabel = "FILE", description = "Its private key.")
    private @Nullable Path key;

    /**
     * Empty when the nodes are spoken to without TLS.
     *
     * @throws PemException names the file that is missing or cannot be used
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
            throw new PemException(certificate, "there is no key for it; name it with " + KEY, null);
        } else if (key != null) {
            throw new PemException(key, "there is no certificate for it; name it with " + CERTIFICATE, null);
        }
        return Optional.of(options);
    }
}
