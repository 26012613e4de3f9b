package io.tidemark.core.protocol.lag;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.PageResponseHeader;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The JSON body of a successful response to {@code DESCRIBE_GROUP_LAG}, whose header is a {@link PageResponseHeader}.
 * Decoders skip unknown members.
 *
 * @param summary the whole group, on every page
 * @param positions one page. The order by name is that of the row keys, then of the queue ids
 * @param statuses the number of positions with each status, on all pages and regardless of the status filter
 * @param next the cursor for the next page; "" on the last page
 * @param unknown the number of positions whose status is unknown, counted like {@code statuses}
 * @param queuesWithoutOffset queues that have messages but no offset of the group, each with the offset -1.
 *     Only the first page has them
 * @param steps what an operator can do about this page's positions
 */
public record GroupLagBody(
        GroupLagSummary summary,
        List<Position> positions,
        Map<GroupStatus, Long> statuses,
        String next,
        long unknown,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Position> queuesWithoutOffset,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Step> steps) {
    public GroupLagBody {
        Objects.requireNonNull(summary, "summary");
        positions = List.copyOf(positions);
        statuses = Collections.unmodifiableMap(new TreeMap<>(statuses));
        Objects.requireNonNull(next, "next");
        queuesWithoutOffset = List.copyOf(queuesWithoutOffset);
        steps = List.copyOf(steps);
    }

    public GroupLagBody withSteps(List<Step> advised) {
        return new GroupLagBody(summary, positions, statuses, next, unknown, queuesWithoutOffset, advised);
    }

    /**
     * A sentence, and the command that it introduces.
     *
     * @param command the unquoted words, beginning with "tidemark" or "mqadmin"; empty if there is none
     */
    public record Step(String text, List<String> command) {}

    /**
     * One position. What comes from its broker is null unless that has recently reported the queue.
     *
     * @param broker the broker's name in the table; "" for the default broker
     * @param movedMillis when the offset last changed, in milliseconds since the epoch; 0 if unknown
     * @param queueStart the offset of the oldest message that the broker keeps
     * @param queueEnd the offset after the newest message
     * @param lag the number of messages that the queue has at or after the offset
     * @param lagMillis the age of the oldest unconsumed message; also null until the broker has looked it up
     * @param reportAgeMillis the time since the broker's report arrived
     * @param unknownMillis as in {@link GroupLagSummary}, like the next three
     * @param client the id of the consumer that has the queue; null if the position has no lag or the id is unknown
     * @param clientAddress that consumer's address, as the broker sees it
     * @param cause the {@linkplain LagCause#token token} of the reason why messages wait; null if none is known
     * @param stranded the number of unread messages if the queue is not readable; null if there are none
     * @param uncommitted how many messages of the lag a pull consumer, or a blocked push consumer, has read; null if none
     * @param skipRepeats null unless the message at the offset is known to be what blocks the queue. Then the most messages
     *     that a skip of it makes the consumer process again
     * @param filters the different filters of the topic's consumers; null if they agree
     * @param reset null if the position has no recent reset, or its state is unknown
     * @param observer null unless the broker only observes, so that Tidemark cannot change its offsets
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Position(
            String broker,
            String topic,
            int queueId,
            long offset,
            boolean held,
            long movedMillis,
            GroupStatus status,
            @Nullable Long queueStart,
            @Nullable Long queueEnd,
            @Nullable Long lag,
            @Nullable Long lagMillis,
            @Nullable Long reportAgeMillis,
            @Nullable Long unknownMillis,
            @Nullable Boolean noLastStatus,
            @Nullable Long consumers,
            @Nullable Long expired,
            @Nullable String client,
            @Nullable String clientAddress,
            @Nullable String cause,
            @Nullable Long stranded,
            @Nullable Long uncommitted,
            @Nullable Long skipRepeats,
            @Nullable List<String> filters,
            @Nullable Reset reset,
            @Nullable Observer observer) {
        public Position {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(topic, "topic");
            Objects.requireNonNull(status, "status");
        }
    }

    /**
     * What has become of a position's latest reset.
     *
     * @param state the {@linkplain ResetState#token token} of the state
     * @param client the id of the consumer that the observation is about; null, like its address, if it is unknown
     * @param observation the {@linkplain ResetObservation#token token} of what the broker has seen; null, like the offsets, if unknown
     * @param from the group's offset before a reset that a consumer has pulled from
     * @param consumerOffset the offset of its own that the consumer has committed or chosen
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Reset(
            String state,
            @Nullable String client,
            @Nullable String clientAddress,
            @Nullable String observation,
            @Nullable Long target,
            @Nullable Long from,
            @Nullable Long consumerOffset) {
        public Reset {
            Objects.requireNonNull(state, "state");
        }

        /** Returns a reset of which the broker has reported no observation. */
        public static Reset of(ResetState state, @Nullable String client, @Nullable String clientAddress) {
            return new Reset(state.token(), client, clientAddress, null, null, null, null);
        }
    }

    /**
     * A broker that only observes.
     *
     * @param address the master's address
     * @param resetsOneQueue whether {@code mqadmin} is known to be able to reset a single queue of a running group there
     */
    public record Observer(String address, boolean resetsOneQueue) {
        public Observer {
            Objects.requireNonNull(address, "address");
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
    public static GroupLagBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, GroupLagBody.class, "not a group's lag");
    }
}
