package io.tidemark.core.protocol.verdict;

import io.tidemark.core.protocol.JsonBody;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON body of a successful response to {@code CHECK_BROKERS}. Decoders skip unknown members.
 *
 * @param brokers the brokers that have a claim or a reporting member, or are not covered, sorted by name
 */
public record VerdictListBody(List<BrokerCheck> brokers) {
    private static final String MISTAKEN = "not a list of verdicts";

    public VerdictListBody {
        brokers = List.copyOf(brokers);
    }

    record VerdictFields(List<BrokerVerdict> brokers) {
        VerdictFields {
            brokers = List.copyOf(brokers);
        }
    }

    record AddedFields(List<Added> brokers) {}

    record Added(
            List<Uncovered> uncovered,
            boolean wouldBeProtected,
            @Nullable Stake stake) {
        Added {
            uncovered = List.copyOf(uncovered);
        }

        BrokerCheck to(BrokerVerdict verdict) {
            return new BrokerCheck(verdict, uncovered, wouldBeProtected, stake);
        }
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
        // Two passes, because the oldest Jackson that the client supports cannot read an unwrapped record.
        List<BrokerVerdict> verdicts =
                JsonBody.decode(bytes, VerdictFields.class, MISTAKEN).brokers();
        List<Added> added = JsonBody.decode(bytes, AddedFields.class, MISTAKEN).brokers();
        return new VerdictListBody(IntStream.range(0, verdicts.size())
                .mapToObj(i -> added.get(i).to(verdicts.get(i)))
                .toList());
    }
}
