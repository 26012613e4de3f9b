package io.tidemark.core.protocol.lag;

import io.tidemark.core.codec.ByteWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a broker reports of a topic when a node asks for it. The layout is in {@link QueueDetails}.
 *
 * @param route the master's address, or "", of each broker on which the name servers list readable queues of the topic; null if no name
 *     server has responded
 * @param queues the broker's own queues, in ascending order of queue id
 */
public record TopicFacts(@Nullable Map<String, String> route, List<Queue> queues) {

    /**
     * A queue that ends before {@code end}.
     *
     * @param oldest the offset of the oldest message on the broker's disk
     * @param oldestMillis when that message was stored, in milliseconds since the epoch; -1 if that is unknown
     */
    public record Queue(int queueId, long end, long oldest, long oldestMillis) {}

    public Optional<Queue> queue(int queueId) {
        return queues.stream().filter(queue -> queue.queueId() == queueId).findFirst();
    }

    void encode(ByteWriter out) {
        out.varint(route == null ? 0 : 1);
        if (route != null) {
            out.varint(route.size());
            route.forEach((broker, address) -> {
                out.text(broker);
                out.text(address);
            });
        }
        out.varint(queues.size());
        for (Queue queue : queues) {
            out.varint(queue.queueId());
            out.varint(queue.end());
            out.varint(queue.oldest());
            out.varint(queue.oldestMillis() + 1);
        }
    }

    static TopicFacts decode(ReportReader reader) {
        return new TopicFacts(
                reader.number("hasRoute") == 0
                        ? null
                        : reader.byName(reader.count("brokers"), at -> QueueDetails.readShort(at.in())),
                reader.byQueueId(queueId -> new Queue(
                        queueId, reader.number("end"), reader.number("oldest"), reader.number("oldestMillis") - 1)));
    }
}
