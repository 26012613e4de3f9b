package io.tidemark.broker.wire;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Encodes the details of a {@link QueueReport}, which checks the limits. Not thread-safe. */
final class ReportDetails {
    private static final char MARK = '@';
    private static final int TRUNCATED = 1;

    private final ByteWriter topics = new ByteWriter();
    private final ByteWriter groups = new ByteWriter();
    private final ByteWriter clients = new ByteWriter();
    private final ByteWriter rows = new ByteWriter();
    private final ByteWriter causes = new ByteWriter();
    private final ByteWriter reads = new ByteWriter();
    private final ByteWriter filters = new ByteWriter();

    /** Counted from 1. */
    private final Map<QueueClient, Integer> clientNumbers = new HashMap<>();

    private int topicCount;
    private int groupCount;
    private int rowCount;
    private int causeRowCount;
    private int readRowCount;
    private int filterRowCount;

    void readable(String topic, int queues) {
        topicCount++;
        topics.text(topic);
        topics.varint(queues);
    }

    void group(String name, long consumers, long deadLetters, long deadLettersPerMinute) {
        groupCount++;
        groups.text(name);
        groups.varint(consumers + 1);
        groups.varint(deadLetters);
        groups.varint(deadLettersPerMinute);
    }

    void row(String key, int positions) {
        rowCount++;
        rows.text(key);
        rows.varint(positions);
    }

    void position(int queueId, long expired, @Nullable QueueClient client) {
        if (client != null && clientNumbers.putIfAbsent(client, clientNumbers.size() + 1) == null) {
            clients.text(client.id);
            clients.text(client.address);
        }
        rows.varint(queueId);
        rows.varint(expired);
        rows.varint(clientNumbers.getOrDefault(client, 0));
    }

    void causes(String key, SortedMap<Integer, QueueCause> byQueueId) {
        causeRowCount++;
        causes.text(key);
        causes.varint(byQueueId.size());
        byQueueId.forEach((queueId, cause) -> {
            causes.varint(queueId);
            causes.varint(cause.code);
        });
    }

    void rowReads(String key, int queues) {
        readRowCount++;
        reads.text(key);
        reads.varint(queues);
    }

    void read(int queueId, long pulled, ReadAhead meaning) {
        reads.varint(queueId);
        reads.varint(pulled);
        reads.varint(meaning.code);
    }

    void filters(String key, List<String> texts) {
        filterRowCount++;
        filters.text(key);
        filters.varint(texts.size());
        texts.forEach(filters::text);
    }

    int clients() {
        return clientNumbers.size();
    }

    int size() {
        return topics.size()
                + groups.size()
                + clients.size()
                + rows.size()
                + causes.size()
                + reads.size()
                + filters.size();
    }

    /** Writes the details as a topic without queues, which older nodes accept and ignore. */
    void writeTo(ByteWriter out, boolean truncated) {
        ByteWriter name = new ByteWriter();
        name.varint(MARK);
        name.varint(truncated ? TRUNCATED : 0);
        name.varint(topicCount);
        name.append(topics);
        name.varint(groupCount);
        name.append(groups);
        name.varint(clientNumbers.size());
        name.append(clients);
        name.varint(rowCount);
        name.append(rows);
        boolean hasReads = readRowCount > 0 || filterRowCount > 0;
        if (causeRowCount > 0 || hasReads) {
            name.varint(causeRowCount);
            name.append(causes);
        }
        if (hasReads) {
            name.varint(readRowCount);
            name.append(reads);
            name.varint(filterRowCount);
            name.append(filters);
        }
        out.varint(name.size());
        out.append(name);
        out.varint(0);
    }
}
