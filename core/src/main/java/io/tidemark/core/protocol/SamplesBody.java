package io.tidemark.core.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;

/**
 * The JSON body of a successful response to {@link RequestCode#READ_AS_OF}, or to {@link RequestCode#READ_HISTORY} with
 * {@code samples=true}. Decoders skip unknown members.
 *
 * @param knownSinceMillis the time from which the responding node has history
 * @param complete whether the node's history has no gap in what was asked for
 * @param next the cursor for the next page, or "" on the last page. A page before the last may be empty.
 */
public record SamplesBody(List<Sample> samples, long knownSinceMillis, boolean complete, String next) {

    public SamplesBody {
        samples = List.copyOf(samples);
        Objects.requireNonNull(next, "next");
    }

    /**
     * An offset that a position had.
     *
     * @param broker "" for the default broker
     * @param revision a revision at which the position had the offset
     * @param timeMillis the sample's time. In an as-of read, when the position was set to the offset, or 0 if unknown.
     * @param group the position's group in a read of all groups, and otherwise ""
     */
    public record Sample(
            String broker,
            String topic,
            int queueId,
            long offset,
            long revision,
            long timeMillis,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String group) {

        public Sample {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(topic, "topic");
            group = Objects.requireNonNullElse(group, "");
        }
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static SamplesBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, SamplesBody.class, "not a list of samples");
    }
}
