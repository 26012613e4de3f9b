package io.tidemark.core.protocol.verdict;

import io.tidemark.core.protocol.JsonBody;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client that may be a broker's plug-in, and that a node keeps rejecting. The client is not authenticated, so this only explains a
 * verdict, and never changes one.
 *
 * @param address the client's IP address
 * @param broker the broker that its requests name; "" for a failed TLS handshake, or a status request that names none
 * @param cause a sentence with the address and the reason
 * @param remedy what to do, as sentences
 */
public record RejectedClient(String address, String broker, String cause, String remedy) {
    public RejectedClient {
        Stream.of(address, broker, cause, remedy).forEach(Objects::requireNonNull);
    }

    private record Body(@Nullable List<RejectedClient> rejections) {}

    /** Reads the rejections in a response to {@code CHECK_BROKERS}. */
    public static List<RejectedClient> decode(byte[] body) {
        List<RejectedClient> rejections =
                JsonBody.decode(body, Body.class, "not a list of verdicts").rejections();
        return rejections == null ? List.of() : List.copyOf(rejections);
    }
}
