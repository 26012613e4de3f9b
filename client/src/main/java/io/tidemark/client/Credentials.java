package io.tidemark.client;

import io.tidemark.core.file.TextFile;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestSigner;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An account's name and secret, with which a client signs its requests like RocketMQ's {@code AclClientRPCHook}.
 *
 * <pre>{@code
 * Credentials.read("billing", Path.of("/etc/billing/tidemark.secret"));
 * }</pre>
 */
public final class Credentials {

    private final String accessKey;
    private final RequestSigner signer;

    /**
     * Creates credentials from an account's name and secret.
     *
     * @param accessKey the account's name
     */
    public Credentials(String accessKey, String secretKey) {
        if (accessKey.isBlank() || secretKey.isBlank()) {
            throw new IllegalArgumentException(
                    (accessKey.isBlank() ? "accessKey" : "secretKey of " + accessKey) + " is empty");
        }
        this.accessKey = accessKey;
        this.signer = new RequestSigner(secretKey);
    }

    /** Reads the secret from a file that contains nothing else. Surrounding white space is ignored. */
    public static Credentials read(String accessKey, Path secretKeyFile) throws IOException {
        return new Credentials(accessKey, TextFile.read(secretKeyFile).strip());
    }

    RemotingCommand sign(RemotingCommand request) {
        return signer.sign(request, accessKey);
    }

    /** Returns the account's name, never the secret. */
    @Override
    public String toString() {
        return accessKey;
    }
}
