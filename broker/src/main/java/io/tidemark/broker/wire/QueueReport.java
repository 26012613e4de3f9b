package io.tidemark.broker.wire;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the body of a queue report within the nodes' limits; docs/internals/broker-protocol.md has its layout. All
 * topics must be added before the first row. Details get the space that rows leave, so they come last. Not thread-safe.
 */
public final class QueueReport {
    /** The value of a duration that is unknown or does not apply. */
    public static final long NONE = -1;

    /** Queue ids from this value on cannot be stored or reported. */
    public static final int QUEUE_IDS = 65_536;

    private static final int VERSION = 1;
    private static final int TRUNCATED = 1;
    private static final int REWOUND = 1;
    private static final int FILTERED = 2;

    /** The nodes' limit, less the version, the flags, the counts and the frame of the details. */
    private static final int BYTES_MAX = (4 << 20) - 15 * ByteWriter.VARINT_BYTES_MAX;

    private static final int ELEMENTS_MAX = 500_000;
    private static final int QUEUE_BYTES_MAX = 21;
    private static final int BACKLOG_BYTES_MAX = 49;
    private static final int DETAIL_BYTES_MAX = 30;
    private static final int CAUSE_BYTES_MAX = 4;
    private static final int READ_BYTES_MAX = 14;
    private static final int FILTERS_MAX = 4;
    private static final int FILTER_LENGTH_MAX = 255;
    private static final int CLIENT_BYTES_MAX = 2 * (2 + 3 * QueueClient.LENGTH_MAX);

    private final ByteWriter topics = new ByteWriter();
    private final ByteWriter rows = new ByteWriter();
    private final ReportDetails details = new ReportDetails();
    private int topicCount;
    private int rowCount;

    /** The details count as a topic. */
    private int elements = 1;

    private boolean detailsTruncated;
    private boolean truncated;

    /**
     * Starts a topic, whose queues must follow in ascending order. Returns false if the topic does not fit. Topics may
     * use only half of the report, so that rows have space.
     *
     * @param readable the number of readable queues, all of which are among the topic's queues
     */
    public boolean topic(String name, int queues, int readable) {
        boolean hasUnreadable = readable < queues;
        if (!reserve((hasUnreadable ? 2 : 1) * name.length(), queues + (hasUnreadable ? 1 : 0), QUEUE_BYTES_MAX, 2)) {
            truncated = true;
            return false;
        }
        if (hasUnreadable) {
            details.readable(name, readable);
        }
        topicCount++;
        topics.text(name);
        topics.varint(queues);
        return true;
    }

    public void queue(int queueId, long start, long end) {
        topics.varint(queueId);
        topics.varint(start);
        topics.varint(end);
    }

    /** Starts a row, whose backlogs must follow in ascending order. Returns false if the row does not fit. */
    public boolean row(String key, long activeMillis, int backlogs) {
        if (!reserve(key.length(), backlogs, BACKLOG_BYTES_MAX, 1)) {
            truncated = true;
            return false;
        }
        rowCount++;
        rows.text(key);
        rows.varint(activeMillis + 1);
        rows.varint(backlogs);
        return true;
    }

    /** Starts a backlog, which {@link #progress} must complete. */
    public void backlog(int queueId, long offset, boolean rewound, boolean filtered) {
        rows.varint(queueId);
        rows.varint(offset);
        rows.varint((rewound ? REWOUND : 0) | (filtered ? FILTERED : 0));
    }

    public void progress(long ageMillis, long waitingMillis, long earlierLag, long consumed) {
        rows.varint(ageMillis + 1);
        rows.varint(waitingMillis);
        rows.varint(earlierLag);
        rows.varint(consumed);
    }

    /** Adds a group's figures if they fit. {@code consumers} may be {@link #NONE}. */
    public void group(String name, long consumers, long deadLetters, long deadLettersPerMinute) {
        if (reserve(name.length(), 0, 0, 1)) {
            details.group(name, consumers, deadLetters, deadLettersPerMinute);
        } else {
            detailsTruncated = true;
        }
    }

    /** Starts a row's details, whose {@link #detail}s must follow in ascending order. Returns false if they do not fit. */
    public boolean rowDetails(String key, int positions, int clients) {
        // A client that the report already has takes neither bytes nor an element.
        long clientBytes = (long) clients * CLIENT_BYTES_MAX;
        if (!fits(key.length(), positions + clients, (long) positions * DETAIL_BYTES_MAX + clientBytes, 1)) {
            detailsTruncated = true;
            return false;
        }
        elements += 1 + positions;
        details.row(key, positions);
        return true;
    }

    public void detail(int queueId, long expired, @Nullable QueueClient client) {
        details.position(queueId, expired, client);
    }

    /** Adds the causes of a row's queues if they fit. */
    public void causes(String key, SortedMap<Integer, QueueCause> byQueueId) {
        if (reserve(key.length(), byQueueId.size(), CAUSE_BYTES_MAX, 1)) {
            details.causes(key, byQueueId);
        } else {
            detailsTruncated = true;
        }
    }

    /** Starts a row's {@link #read}s, which must follow in ascending order. Returns false if they do not fit. */
    public boolean rowReads(String key, int queues) {
        boolean fits = reserve(key.length(), queues, READ_BYTES_MAX, 1);
        if (fits) {
            details.rowReads(key, queues);
        }
        detailsTruncated |= !fits;
        return fits;
    }

    /** Adds a queue whose consumer has pulled the messages before an offset. */
    public void read(int queueId, long pulled, ReadAhead meaning) {
        details.read(queueId, pulled, meaning);
    }

    /** Adds the first of the different filters with which a row's consumers subscribe, shortened, if they fit. */
    public void filters(String key, Collection<String> filters) {
        List<String> first = filters.stream()
                .limit(FILTERS_MAX)
                .map(text ->
                        text.length() <= FILTER_LENGTH_MAX ? text : text.substring(0, FILTER_LENGTH_MAX - 3) + "...")
                .collect(Collectors.toList());
        if (reserve(key.length(), first.size(), 2 + 3 * FILTER_LENGTH_MAX, 1)) {
            details.filters(key, first);
        } else {
            detailsTruncated = true;
        }
    }

    /** Whether anything did not fit. */
    public boolean isTruncated() {
        return truncated || detailsTruncated;
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter();
        out.varint(VERSION);
        out.varint(truncated ? TRUNCATED : 0);
        out.varint(topicCount + 1);
        details.writeTo(out, detailsTruncated);
        out.append(topics);
        out.varint(rowCount);
        out.append(rows);
        return out.toBytes();
    }

    private boolean reserve(int nameLength, int count, int bytesEach, int divisor) {
        boolean fits = fits(nameLength, count, (long) count * bytesEach, divisor);
        elements += fits ? 1 + count : 0;
        return fits;
    }

    /** Whether a named element fits, with four numbers of its own and so many further elements and bytes. */
    private boolean fits(int nameLength, int count, long moreBytes, int divisor) {
        long bytes = 3L * nameLength + 4 * ByteWriter.VARINT_BYTES_MAX + moreBytes;
        return topics.size() + rows.size() + details.size() + bytes <= BYTES_MAX / divisor
                && elements + details.clients() + 1 + count <= ELEMENTS_MAX / divisor;
    }
}
