package io.tidemark.core.protocol.verdict;

import io.tidemark.core.protocol.JsonBody;
import java.util.List;

/**
 * The JSON body of a successful response to {@code CHECK_BROKERS}. Decoders skip unknown members.
 *
 * @param brokers the brokers that have a claim or a reporting member, sorted by name
 */
public record VerdictListBody(List<BrokerVerdict> brokers) {
    public VerdictListBody {
        brokers = List.copyOf(brokers);
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws io.tidemark.core.protocol.InvalidFieldException if the body is malformed
     */
    public static VerdictListBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, VerdictListBody.class, "not a list of verdicts");
    }
}
