package io.tidemark.broker.wire;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the body of a queue report within the nodes' limits; core's {@code QueueReportBody} has its layout. All
 * topics must be added before the first row. Details get the space that rows leave, so they come last. Not thread-safe.
 */
public final class QueueReport {
    /** The value of a duration that is unknown or does not apply. */
    public static final long NONE = -1;

    /** Queue ids from this value on cannot be stored or reported. */
    public static final int QUEUE_IDS = 65_536;

    private static final int VERSION = 1;
    private static final int TRUNCATED = 1;
    private static final char DETAILS_MARK = '@';
    private static final int REWOUND = 1;
    private static final int FILTERED = 2;

    /** The nodes' limit, less the version, the flags, the counts and the frame of the details. */
    private static final int BYTES_MAX = (4 << 20) - 19 * FrameWriter.VARINT_BYTES_MAX;

    private static final int ELEMENTS_MAX = 500_000;
    private static final int QUEUE_BYTES_MAX = 21;
    private static final int BACKLOG_BYTES_MAX = 49;
    private static final int DETAIL_BYTES_MAX = 30;
    private static final int CAUSE_BYTES_MAX = 4;
    private static final int READ_BYTES_MAX = 14;
    private static final int RESET_BYTES_MAX = 24;
    private static final int FILTERS_MAX = 4;
    private static final int FILTER_LENGTH_MAX = 255;
    private static final int CLIENT_BYTES_MAX = 2 * (2 + 3 * QueueClient.LENGTH_MAX);

    private final Section topics = new Section();
    private final Section rows = new Section();

    // The details.
    private final Section readableTopics = new Section();
    private final Section groups = new Section();
    private final Section clients = new Section();
    private final Section detailRows = new Section();
    private final Section causes = new Section();
    private final Section reads = new Section();
    private final Section filters = new Section();
    private final Section turns = new Section();
    private final Section workers = new Section();
    private final Section resets = new Section();
    private final List<Section> details =
            Arrays.asList(readableTopics, groups, clients, detailRows, causes, reads, filters, turns, workers, resets);
    private boolean resetsOnServer;

    /** The encoded topics and groups; null unless they were added and fit. */
    private @Nullable FrameWriter catalog;

    /** Counted from 1. */
    private final Map<QueueClient, Integer> clientNumbers = new HashMap<>();

    /** The details count as a topic. */
    private int elements = 1;

    private boolean detailsTruncated;
    private boolean truncated;

    /** A list of named elements. */
    private static final class Section {
        final FrameWriter out = new FrameWriter();
        int count;

        FrameWriter add(String name) {
            count++;
            return out.text(name);
        }
    }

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
            readableTopics.add(name).varint(readable);
        }
        topics.add(name).varint(queues);
        return true;
    }

    public void queue(int queueId, long start, long end) {
        topics.out.varint(queueId).varint(start).varint(end);
    }

    /** Starts a row, whose backlogs must follow in ascending order. Returns false if the row does not fit. */
    public boolean row(String key, long activeMillis, int backlogs) {
        if (!reserve(key.length(), backlogs, BACKLOG_BYTES_MAX, 1)) {
            truncated = true;
            return false;
        }
        rows.add(key).varint(activeMillis + 1).varint(backlogs);
        return true;
    }

    /** Starts a backlog, which {@link #progress} must complete. */
    public void backlog(int queueId, long offset, boolean rewound, boolean filtered) {
        rows.out.varint(queueId).varint(offset).varint((rewound ? REWOUND : 0) | (filtered ? FILTERED : 0));
    }

    public void progress(long ageMillis, long waitingMillis, long earlierLag, long consumed) {
        rows.out.varint(ageMillis + 1).varint(waitingMillis).varint(earlierLag).varint(consumed);
    }

    /** Adds a group's figures if they fit. {@code consumers} may be {@link #NONE}. */
    public void group(String name, long consumers, long deadLetters, long deadLettersPerMinute) {
        if (reserveDetail(name, 0, 0)) {
            groups.add(name).varint(consumers + 1).varint(deadLetters).varint(deadLettersPerMinute);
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
        detailRows.add(key).varint(positions);
        return true;
    }

    public void detail(int queueId, long expired, @Nullable QueueClient client) {
        if (client != null && clientNumbers.putIfAbsent(client, clients.count + 1) == null) {
            clients.add(client.id).text(client.address);
        }
        detailRows.out.varint(queueId).varint(expired).varint(clientNumbers.getOrDefault(client, 0));
    }

    /** Adds the causes of a row's queues if they fit. */
    public void causes(String key, SortedMap<Integer, QueueCause> byQueueId) {
        if (reserveDetail(key, byQueueId.size(), CAUSE_BYTES_MAX)) {
            causes.add(key).varint(byQueueId.size());
            byQueueId.forEach((queueId, cause) -> causes.out.varint(queueId).varint(cause.code));
        }
    }

    /** Starts a row's {@link #read}s, which must follow in ascending order. Returns false if they do not fit. */
    public boolean rowReads(String key, int queues) {
        return start(reads, key, queues, READ_BYTES_MAX);
    }

    /** Adds a queue whose consumer has pulled the messages before an offset. */
    public void read(int queueId, long pulled, ReadAhead meaning) {
        reads.out.varint(queueId).varint(pulled).varint(meaning.code);
    }

    /** Adds the first of the different filters with which a row's consumers subscribe, shortened, if they fit. */
    public void filters(String key, Collection<String> texts) {
        List<String> first = texts.stream()
                .limit(FILTERS_MAX)
                .map(text ->
                        text.length() <= FILTER_LENGTH_MAX ? text : text.substring(0, FILTER_LENGTH_MAX - 3) + "...")
                .collect(Collectors.toList());
        if (reserveDetail(key, first.size(), 2 + 3 * FILTER_LENGTH_MAX)) {
            filters.add(key).varint(first.size());
            first.forEach(filters.out::text);
        }
    }

    /** Starts a row's {@link #turn}s, which must follow in ascending order. Returns false if they do not fit. */
    public boolean rowTurns(String key, int queues) {
        return start(turns, key, queues, READ_BYTES_MAX);
    }

    /** Adds a queue whose first message has waited for long at a consumer, whether that is known to have begun it, and for how long it has had it. */
    public void turn(int queueId, boolean isBegun, long queuedMillis) {
        turns.out.varint(queueId).varint(isBegun ? 1 : 0).varint(queuedMillis);
    }

    /** Starts a group's {@link #worker}s. Returns false if they do not fit. */
    public boolean workers(String group, int consumers) {
        return start(workers, group, consumers, CLIENT_BYTES_MAX);
    }

    /** Adds a consumer that has recently finished a message which had waited for its threads for up to this long. */
    public void worker(String clientId, long queuedMillis) {
        workers.out.text(clientId).varint(queuedMillis);
    }

    /** Starts a row's {@link #reset}s, which must follow in ascending order. Returns false if they do not fit. */
    public boolean rowResets(String key, int queues) {
        return start(resets, key, queues, RESET_BYTES_MAX);
    }

    /** Adds a reset. The offset is the consumer's own, or the group's before a reset that was followed, or {@link #NONE}. */
    public void reset(int queueId, ResetSign sign, long target, long offset) {
        resets.out.varint(queueId).varint(sign.code).varint(target).varint(offset + 1);
    }

    public void resetsOnServer(boolean isSet) {
        resetsOnServer = isSet;
    }

    /** Adds the catalog if it fits. Must be the last addition. */
    public void catalog(CatalogReport lists) {
        FrameWriter out = lists.encode();
        catalog = fits(0, lists.elements(), out.size(), 1) ? out : null;
    }

    private boolean start(Section section, String name, int count, int bytesEach) {
        boolean fits = reserveDetail(name, count, bytesEach);
        if (fits) {
            section.add(name).varint(count);
        }
        return fits;
    }

    /** Whether anything did not fit. */
    public boolean isTruncated() {
        return truncated || detailsTruncated;
    }

    /** The details are the name of a topic without queues. */
    public byte[] encode() {
        FrameWriter name = new FrameWriter().varint(DETAILS_MARK).varint(detailsTruncated ? TRUNCATED : 0);
        boolean hasTurns = turns.count + workers.count + resets.count > 0 || catalog != null;
        Section last =
                hasTurns ? workers : reads.count + filters.count > 0 ? filters : causes.count > 0 ? causes : detailRows;
        for (Section section : details.subList(0, details.indexOf(last) + 1)) {
            name.varint(section.count).append(section.out);
        }
        if (hasTurns) {
            name.varint(resetsOnServer ? 1 : 0);
        }
        if (resets.count > 0 || catalog != null) {
            name.varint(resets.count).append(resets.out);
        }
        if (catalog != null) {
            name.append(catalog);
        }
        FrameWriter out = new FrameWriter().varint(VERSION).varint(truncated ? TRUNCATED : 0);
        out.varint(topics.count + 1).varint(name.size()).append(name).varint(0);
        return out.append(topics.out).varint(rows.count).append(rows.out).toBytes();
    }

    private boolean reserveDetail(String name, int count, int bytesEach) {
        boolean fits = reserve(name.length(), count, bytesEach, 1);
        detailsTruncated |= !fits;
        return fits;
    }

    private boolean reserve(int nameLength, int count, int bytesEach, int divisor) {
        boolean fits = fits(nameLength, count, (long) count * bytesEach, divisor);
        elements += fits ? 1 + count : 0;
        return fits;
    }

    /** Whether a named element fits, with four numbers of its own and so many further elements and bytes. */
    private boolean fits(int nameLength, int count, long moreBytes, int divisor) {
        long bytes = 3L * nameLength + 4 * FrameWriter.VARINT_BYTES_MAX + moreBytes;
        for (Section section : details) {
            bytes += section.out.size();
        }
        return topics.out.size() + rows.out.size() + bytes <= BYTES_MAX / divisor
                && elements + clients.count + 1 + count <= ELEMENTS_MAX / divisor;
    }
}
