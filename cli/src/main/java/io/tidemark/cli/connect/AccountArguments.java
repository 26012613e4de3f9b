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
 * With which account a command signs its requests, if it does. The secret is no argument: those are seen by everybody.
 */
final class AccountArguments {

    private static final String ACCESS_KEY = "--access-key";
    private static final String SECRET_KEY_FILE = "--secret-key-file";

    /** Environment variables that stand for options which are not given. */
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
            description = {"A file with its secret key and nothing else.", "Default: TIDEMARK_SECRET_KEY_FILE."})
    private @Nullable Path secretKeyFile;

    /** Read once, since the secret may come through a pipe; null before. */
    private @Nullable Credentials credentials;

    /**
     * Empty when requests are not signed.
     *
     * @param warnings told that others can read the file too
     * @throws IllegalArgumentException names what is missing
     */
    Optional<Credentials> credentials(Consumer<String> warnings) throws IOException {
        if (credentials != null || (accessKey == null && secretKeyFile == null)) {
            return Optional.ofNullable(credentials);
        }
        if (accessKey == null || secretKeyFile == null) {
            throw new IllegalArgumentException(
                    accessKey == null
                            ? ACCESS_KEY + " is missing beside " + SECRET_KEY_FILE
                            : SECRET_KEY_FILE + " is missing beside " + ACCESS_KEY);
        }
        SecretFile.exposure(secretKeyFile).ifPresent(warnings);
        credentials = Credentials.read(accessKey, secretKeyFile);
        return Optional.of(credentials);
    }
}
