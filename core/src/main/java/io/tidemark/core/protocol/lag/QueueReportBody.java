package io.tidemark.core.protocol.lag;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.protocol.BodyReader;
import io.tidemark.core.protocol.InvalidFieldException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The binary body of {@code REPORT_QUEUES}: a broker's queues, and its positions that have lag.
 * Names are not validated, because they serve only as lookup keys.
 *
 * @param truncated whether the broker left out topics or rows to stay within the limits
 * @param topics each topic's queues, in ascending order of queue id
 * @param rows the rows that have lag, by {@code topic@group}
 * @param details null if the report has none
 */
public record QueueReportBody(
        boolean truncated,
        Map<String, List<Queue>> topics,
        Map<String, LaggingRow> rows,
        @Nullable QueueDetails details) {
    /*
     *     uint8   version = 1
     *     uint8   flags                  bit 0: topics or rows were left out
     *     varint  t                      number of topics in which any group has a position
     *       varint n, byte[n]            each: the name
     *       varint q                     number of queues
     *         varint queueId             each, in ascending order; below 65,536
     *         varint start, end          the oldest message's offset, and the offset after the newest
     *     varint  r                      number of rows that have lag
     *       varint n, byte[n]            each: topic@group
     *       varint activeMillis + 1      for how long consumers have been seen running; 0: none is
     *       varint b                     number of backlogs, which are positions with lag
     *         varint queueId             each, in ascending order
     *         varint offset              0 if the group has none in this readable queue
     *         uint8  flags               bit 0: rewound; bit 1: the filter matches no unconsumed message
     *         varint ageMillis + 1       age of the oldest unconsumed message; 0: unknown
     *         varint waitingMillis       for how long a message has waited at this offset
     *         varint earlierLag          the lag 30 to 60 s ago; 0 if the position has caught up since
     *         varint consumed            how far the offset has moved since then
     *
     * In this example, queue 0 of topic t holds offsets 5 to 299, and group g has waited at 100 for 30 s:
     *
     *     0100 01 0174 01 00 05 ac02 01 03744067 a19c01 01 00 64 01 00 b0ea01 32 07
     */

    /** Maximum size of the body. */
    public static final int BYTES_MAX = 4 << 20;

    /** Maximum number of topics, queues, rows, backlogs and details together, which bounds the memory for decoding. */
    public static final int ELEMENTS_MAX = 500_000;

    /** The value of a duration that is unknown or does not apply. */
    public static final long NONE = -1;

    private static final int VERSION = 1;
    private static final int TRUNCATED = 1;
    private static final int REWOUND = 1;
    private static final int FILTERED = 2;

    /** Creates a report without details. */
    public QueueReportBody(boolean truncated, Map<String, List<Queue>> topics, Map<String, LaggingRow> rows) {
        this(truncated, topics, rows, null);
    }

    /** A queue that holds the messages from {@code start} to before {@code end}. */
    public record Queue(int queueId, long start, long end) {}

    /**
     * The positions of one row that have lag.
     *
     * @param activeMillis for how long the row's consumers have been seen running; {@link #NONE} if none is running
     * @param backlogs in ascending order of queue id
     */
    public record LaggingRow(long activeMillis, List<Backlog> backlogs) {}

    /**
     * A position that has lag, as its broker has observed it.
     *
     * @param rewound whether the offset recently moved backward, and is still below its earlier value
     * @param filtered whether the group's filter matches none of the unconsumed messages
     * @param ageMillis the age of the oldest unconsumed message, or {@link #NONE}
     * @param waitingMillis for how long a message has been waiting at this offset
     * @param earlierLag the lag 30 to 60 s ago; 0 if the position has caught up since
     * @param consumed how far the offset has moved since the time of {@code earlierLag}
     */
    public record Backlog(
            int queueId,
            long offset,
            boolean rewound,
            boolean filtered,
            long ageMillis,
            long waitingMillis,
            long earlierLag,
            long consumed) {}

    public byte[] encode() {
        ByteWriter out = new ByteWriter(256);
        out.u8(VERSION);
        out.u8(truncated ? TRUNCATED : 0);
        out.varint(topics.size() + (details == null ? 0 : 1));
        if (details != null) {
            byte[] encoded = details.encode();
            out.varint(encoded.length);
            for (byte next : encoded) {
                out.u8(next);
            }
            out.varint(0);
        }
        topics.forEach((topic, queues) -> {
            out.text(topic);
            out.varint(queues.size());
            for (Queue queue : queues) {
                out.varint(queue.queueId());
                out.varint(queue.start());
                out.varint(queue.end());
            }
        });
        out.varint(rows.size());
        rows.forEach((key, row) -> {
            out.text(key);
            out.varint(row.activeMillis() + 1);
            out.varint(row.backlogs().size());
            row.backlogs().forEach(backlog -> write(out, backlog));
        });
        return out.take();
    }

    private static void write(ByteWriter out, Backlog backlog) {
        out.varint(backlog.queueId());
        out.varint(backlog.offset());
        out.u8((backlog.rewound() ? REWOUND : 0) | (backlog.filtered() ? FILTERED : 0));
        out.varint(backlog.ageMillis() + 1);
        out.varint(backlog.waitingMillis());
        out.varint(backlog.earlierLag());
        out.varint(backlog.consumed());
    }

    /**
     * Checks the size of a body.
     *
     * @throws InvalidFieldException if it exceeds {@link #BYTES_MAX}
     */
    public static void requireSize(byte[] bytes) {
        if (bytes.length > BYTES_MAX) {
            throw BodyReader.corruption("bytes=" + bytes.length + ", expected at most " + BYTES_MAX);
        }
    }

    /**
     * Decodes a body. The result keeps the array, which must not change.
     *
     * @throws InvalidFieldException if the body is malformed or too large
     */
    public static QueueReportBody decode(byte[] bytes) {
        requireSize(bytes);
        ReportReader reader = new ReportReader(bytes, new BodyReader(bytes));
        reader.in().version(VERSION);
        boolean truncated = reader.in().flags(TRUNCATED) != 0;
        int entries = reader.count("topics");
        QueueDetails details = entries == 0 ? null : QueueDetails.decodeIfPresent(bytes, reader);
        Map<String, List<Queue>> topics = reader.byName(
                details == null ? entries : entries - 1, at -> at.byQueueId(queueId -> readQueue(at, queueId)));
        Map<String, LaggingRow> rows = reader.byName(reader.count("rows"), QueueReportBody::readRow);
        reader.in().end();
        return new QueueReportBody(truncated, topics, rows, details);
    }

    private static LaggingRow readRow(ReportReader reader) {
        long activeMillis = reader.number("active") - 1;
        return new LaggingRow(activeMillis, reader.byQueueId(queueId -> readBacklog(reader, queueId)));
    }

    private static Queue readQueue(ReportReader reader, int queueId) {
        long start = reader.number("start");
        long end = reader.number("end");
        if (start > end) {
            throw BodyReader.corruption("start=" + start + ", expected at most end=" + end);
        }
        return new Queue(queueId, start, end);
    }

    private static Backlog readBacklog(ReportReader reader, int queueId) {
        long offset = reader.number("offset");
        int flags = reader.in().flags(REWOUND | FILTERED);
        return new Backlog(
                queueId,
                offset,
                (flags & REWOUND) != 0,
                (flags & FILTERED) != 0,
                reader.number("age") - 1,
                reader.number("waitingMillis"),
                reader.number("earlierLag"),
                reader.number("consumed"));
    }
}
