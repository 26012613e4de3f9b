package io.tidemark.cli.connect;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.Credentials;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TlsOptions;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.file.SecretFile;
import io.tidemark.core.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for connecting to RocketMQ brokers, whose accounts and certificates are separate from Tidemark's. */
public final class BrokerAccess {

    /** What to check if a broker cannot be read. */
    public static final String REMEDY =
            "This host must be able to reach each broker. One with ACL needs --broker-access-key. One that"
                    + " enforces TLS needs --broker-tls-ca, and may need --broker-tls-cert and --broker-tls-key.";

    /** Connects to RocketMQ's servers. The caller must close each connection. Thread-safe. */
    public interface Opener {
        /** Connects to HOST:PORT, and throws {@link IllegalArgumentException} for any other form. */
        BrokerQueues open(String address) throws UnavailableException;
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--broker-access-key",
            paramLabel = "ACCOUNT",
            description = "The account for brokers that use ACL.")
    private @Nullable String accessKey;

    @Option(
            names = "--broker-secret-key-file",
            paramLabel = "FILE",
            description = "A file that contains only that account's secret key.")
    private @Nullable Path secretKeyFile;

    @Option(
            names = "--broker-tls-ca",
            paramLabel = "FILE",
            description =
                    "Connect to brokers with TLS, and trust the CA certificates in this file. As in mqadmin, host names are not verified.")
    private @Nullable Path authorities;

    @Option(
            names = "--broker-tls-cert",
            paramLabel = "FILE",
            description = "The client certificate for brokers that require one.")
    private @Nullable Path certificate;

    @Option(names = "--broker-tls-key", paramLabel = "FILE", description = "That certificate's private key.")
    private @Nullable Path key;

    @Option(
            names = "--broker-tls-password-file",
            paramLabel = "FILE",
            description = "A file that contains only that key's password.")
    private @Nullable Path passwordFile;

    private @Nullable String password;

    /** Cached, because the secret may come from a pipe that can be read only once. Null until it is read. */
    private @Nullable Credentials credentials;

    /** Checks the options, and reads their files. */
    public Opener opener(Duration timeout, Terminal terminal) throws IOException {
        Optional<Credentials> account = credentials(terminal);
        Optional<TlsOptions> tls = tls();
        return address -> open(ServerAddress.parseRocketMq(address), timeout, tls, account);
    }

    /** Connects to a broker. The caller must close the connection. */
    public BrokerQueues open(ServerAddress broker, Duration timeout, Terminal terminal)
            throws UnavailableException, IOException {
        Optional<Credentials> account = credentials(terminal);
        return open(broker, timeout, tls(), account);
    }

    /** Returns why a request to RocketMQ has failed. A connection's failure has its cause in parentheses, and then a remedy that is meant for nodes. */
    public static String describe(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        return failure.getCause() == null ? message : message.replaceFirst("\\): .*", ")");
    }

    private Optional<Credentials> credentials(Terminal terminal) throws IOException {
        if ((accessKey == null) != (secretKeyFile == null)) {
            throw new ParameterException(
                    spec.commandLine(), "--broker-access-key and --broker-secret-key-file are required together");
        }
        if (credentials == null && accessKey != null && secretKeyFile != null) {
            SecretFile.exposure(secretKeyFile).ifPresent(terminal::say);
            try {
                credentials = Credentials.read(accessKey, secretKeyFile);
            } catch (IllegalArgumentException e) {
                throw new ParameterException(spec.commandLine(), e.getMessage(), e);
            }
        }
        return Optional.ofNullable(credentials);
    }

    private BrokerQueues open(
            ServerAddress broker, Duration timeout, Optional<TlsOptions> tls, Optional<Credentials> account)
            throws UnavailableException {
        try {
            return BrokerQueues.open(broker, timeout, tls, account);
        } catch (IllegalArgumentException unusableFile) {
            throw new ParameterException(spec.commandLine(), unusableFile.getMessage(), unusableFile);
        }
    }

    /** A certificate from RocketMQ's guide names no host, and a broker reports only its IP address. */
    private Optional<TlsOptions> tls() throws IOException {
        if (certificate == null && key == null) {
            return Optional.ofNullable(authorities)
                    .map(file -> TlsOptions.trusting(file).withoutHostNameVerification());
        } else if (certificate == null || key == null || authorities == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "a client certificate needs --broker-tls-cert, --broker-tls-key and --broker-tls-ca");
        }
        if (password == null) {
            password = passwordFile == null ? "" : TextFile.read(passwordFile).strip();
        }
        return Optional.of(TlsOptions.trusting(authorities)
                .withoutHostNameVerification()
                .withCertificate(certificate, key, password));
    }
}
