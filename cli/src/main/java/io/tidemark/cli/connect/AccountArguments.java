package io.tidemark.cli.connect;

import io.tidemark.client.Credentials;
import io.tidemark.core.file.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that select the account for signing requests. The secret is read from a file, because other users can see
 * a process's arguments.
 */
final class AccountArguments {

    private static final String ACCESS_KEY = "--access-key";
    private static final String SECRET_KEY_FILE = "--secret-key-file";

    /** The environment variable that supplies each option's default. */
    static final Map<String, String> VARIABLES =
            Map.of(ACCESS_KEY, "TIDEMARK_ACCESS_KEY", SECRET_KEY_FILE, "TIDEMARK_SECRET_KEY_FILE");

    @Option(
            names = ACCESS_KEY,
            paramLabel = "ACCOUNT",
            description = {"Sign requests with this account.", "Default: TIDEMARK_ACCESS_KEY."})
    private @Nullable String accessKey;

    @Option(
            names = SECRET_KEY_FILE,
            paramLabel = "FILE",
            description = {"A file that contains only the account's secret key.", "Default: TIDEMARK_SECRET_KEY_FILE."})
    private @Nullable Path secretKeyFile;

    /** Cached, because the secret may come from a pipe that can be read only once. Null until it is read. */
    private @Nullable Credentials credentials;

    /**
     * Returns the credentials, or empty if requests are not signed.
     *
     * @param warnings receives a warning if other users can read the secret file
     * @throws IllegalArgumentException if only one of the two options is given
     */
    Optional<Credentials> credentials(Consumer<String> warnings) throws IOException {
        if (credentials != null || (accessKey == null && secretKeyFile == null)) {
            return Optional.ofNullable(credentials);
        }
        if (accessKey == null || secretKeyFile == null) {
            throw new IllegalArgumentException(
                    accessKey == null
                            ? ACCESS_KEY + " is required with " + SECRET_KEY_FILE
                            : SECRET_KEY_FILE + " is required with " + ACCESS_KEY);
        }
        SecretFile.exposure(secretKeyFile).ifPresent(warnings);
        credentials = Credentials.read(accessKey, secretKeyFile);
        return Optional.of(credentials);
    }
}
