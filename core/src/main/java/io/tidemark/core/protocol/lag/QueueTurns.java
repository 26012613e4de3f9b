package io.tidemark.core.protocol.lag;

import io.tidemark.core.codec.ByteWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The part of a queue report that tells a queue which waits for a thread of its consumer from one that is blocked. The layout is in
 * {@link QueueDetails}.
 *
 * @param rows by {@code topic@group}, each in ascending order of queue id
 * @param workers by group
 * @param resetsOnServer whether the broker has {@code useServerSideResetOffset}, so that {@code mqadmin} can skip a message
 */
public record QueueTurns(Map<String, List<Turn>> rows, Map<String, List<Worker>> workers, boolean resetsOnServer) {
    /**
     * A queue whose first message has waited for long at a running consumer.
     *
     * @param begun whether that consumer has finished a message that it got later, and so must have begun this one
     * @param queuedMillis for how long the message has been both the queue's first and in the hands of that consumer
     */
    public record Turn(int queueId, boolean begun, long queuedMillis) {}

    /**
     * A consumer that has finished a message of a backlog in the last 30 s.
     *
     * @param clientId "" for consumers behind a proxy
     * @param queuedMillis the longest time since that message can have begun to wait for the consumer's threads
     */
    public record Worker(String clientId, long queuedMillis) {}

    void encode(ByteWriter out) {
        out.varint(rows.size());
        rows.forEach((key, queues) -> {
            out.text(key);
            out.varint(queues.size());
            for (Turn turn : queues) {
                out.varint(turn.queueId());
                out.varint(turn.begun() ? 1 : 0);
                out.varint(turn.queuedMillis());
            }
        });
        out.varint(workers.size());
        workers.forEach((group, consumers) -> {
            out.text(group);
            out.varint(consumers.size());
            for (Worker worker : consumers) {
                out.text(worker.clientId());
                out.varint(worker.queuedMillis());
            }
        });
        out.varint(resetsOnServer ? 1 : 0);
    }

    static QueueTurns decode(ReportReader reader) {
        Map<String, List<Turn>> rows = reader.byName(
                reader.count("turns"),
                at -> at.byQueueId(
                        queueId -> new Turn(queueId, (at.number("turn") & 1) != 0, at.number("queuedMillis"))));
        Map<String, List<Worker>> workers = reader.byName(reader.count("groups"), QueueTurns::readWorkers);
        return new QueueTurns(rows, workers, (reader.number("settings") & 1) != 0);
    }

    private static List<Worker> readWorkers(ReportReader reader) {
        return Stream.generate(() -> new Worker(QueueDetails.readShort(reader.in()), reader.number("queuedMillis")))
                .limit(reader.count("workers"))
                .toList();
    }
}
