package io.tidemark.core.protocol.lag;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.protocol.BodyReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The optional part of a queue report. It is encoded as the name of the report's first topic.
 *
 * @param truncated whether the broker left out groups or rows. Otherwise, the values of those that are absent are 0
 * @param readable the number of readable queues of each topic that also has unreadable queues in the report
 * @param groups by name
 * @param rows by {@code topic@group}, each in ascending order of queue id
 * @param causes ordered like {@code rows}. They may include a row in which the group has no offset
 * @param reads ordered like {@code rows}
 * @param filters by {@code topic@group}, the filters of consumers that do not agree on one
 * @param turns null if no message has waited for long
 * @param resets ordered like {@code rows}; empty if the plug-in is of 0.8.0 or earlier
 * @param catalog null if the plug-in is of 0.8.0 or earlier, or the catalog did not fit
 */
public record QueueDetails(
        boolean truncated,
        Map<String, Long> readable,
        Map<String, Group> groups,
        Map<String, List<Position>> rows,
        Map<String, List<Cause>> causes,
        Map<String, List<Read>> reads,
        Map<String, List<String>> filters,
        @Nullable QueueTurns turns,
        Map<String, List<Reset>> resets,
        @Nullable BrokerCatalog catalog) {
    /*
     * If the first topic's name begins with @, that topic has no queues and its name holds the details. A report with details lists every
     * readable queue of its topics.
     *
     *     uint8   '@'
     *     uint8   flags                  bit 0: groups or rows were left out; otherwise those that are absent have 0
     *     varint  t                      number of topics that also have unreadable queues in the report
     *       varint n, byte[n]            each: the name
     *       varint readable              the number of readable queues
     *     varint  g                      number of groups
     *       varint n, byte[n]            each: the name
     *       varint consumers + 1         connected consumers; 0: unknown
     *       varint deadLetters           the sum of the ends of its dead-letter queues
     *       varint deadLettersPerMinute
     *     varint  c                      number of clients
     *       varint n, byte[n]            each: the id, then the address; at most 255 characters, and empty if unknown
     *       varint n, byte[n]
     *     varint  r                      number of rows
     *       varint n, byte[n]            each: topic@group
     *       varint p                     number of positions
     *         varint queueId             each, in ascending order
     *         varint expired             messages that were deleted unread
     *         varint client + 1          index of the client that has the queue; 0: unknown
     *     varint  k                      number of rows with causes; may be left out if the rest is too
     *       varint n, byte[n]            each: topic@group, in which the group may have no offset
     *       varint q                     number of queues
     *         varint queueId             each, in ascending order
     *         varint cause               1 mixed-subscriptions, 2 duplicate-client-ids, 3 never-read, 4 reset-waiting,
     *                                    5 unsubscribed, 6 removed-queue, 8 group-missing, 9 paused, 10 read-forbidden,
     *                                    11 broadcasting, 12 reset-lost, 13 stale-lock, 14 a followed reset, which is no cause;
     *                                    4, 12 and 14 also for a queue without lag; nodes ignore other values
     *     varint  d                      number of rows with reads; may be left out if the rest is too
     *       varint n, byte[n]            each: topic@group
     *       varint q                     number of queues
     *         varint queueId             each, in ascending order
     *         varint pulled              the offset after the last pulled message
     *         varint kind                0: a pull consumer; 1: a blocked push consumer; 2: a blocked ordered consumer
     *     varint  f                      number of rows whose consumers have different filters
     *       varint n, byte[n]            each: topic@group
     *       varint q                     number of filters, at most 16
     *         varint n, byte[n]          each: at most 255 characters
     *     varint  u                      number of rows with turns; may be left out if the rest is too
     *       varint n, byte[n]            each: topic@group
     *       varint q                     number of queues in which a message has waited for 20 s at a running consumer
     *         varint queueId             each, in ascending order
     *         varint flags               bit 0: the consumer has begun that message
     *         varint queuedMillis        for how long the message has been both the queue's first and in that consumer's hands
     *     varint  w                      number of groups with consumers that have finished a message of a backlog in the last 30 s
     *       varint n, byte[n]            each: the name
     *       varint c                     number of those consumers
     *         varint n, byte[n]          each: the client id; at most 255 characters, and empty behind a proxy
     *         varint queuedMillis        the longest time since that message can have begun to wait for the consumer's threads
     *     varint  flags                  bit 0: useServerSideResetOffset
     *     varint  r                      number of rows with resets; may be left out if the rest is too
     *       varint n, byte[n]            each: topic@group
     *       varint q                     number of queues with a reset
     *         varint queueId             each, in ascending order
     *         varint observation         the number of a ResetObservation; decoders ignore one that they do not know
     *         varint target
     *         varint offset + 1          the consumer's own offset, or the group's before the reset; 0 if it is unknown
     *     varint  t                      number of all the broker's topics; left out with the rest if the lists do not fit, and by 0.8.0
     *       varint n, byte[n]            each: the name
     *       varint q                     number of queues
     *     varint  listsGroups            1; a plug-in of 0.9.0 sends 0 if the broker creates a group for any consumer
     *     varint  g                      number of all the broker's groups; only if listsGroups is 1
     *       varint n, byte[n]            each: the name
     *     varint  i                      number of groups whose consumers cannot follow a reset exactly; left out with the rest by 0.9.0
     *       varint n, byte[n]            each: the name
     *       varint kind                  1: a pull consumer is connected; 2: a broadcasting one
     *     varint  a                      number of topics that a node has asked about since the last report
     *       varint n, byte[n]            each: the name
     *       varint hasRoute              0 if no name server has responded
     *       varint b                     number of brokers in the topic's route; only if hasRoute is 1
     *         varint n, byte[n]          each: the name, then the master's address, which is empty without a master
     *         varint n, byte[n]
     *       varint q                     number of this broker's queues
     *         varint queueId             each, in ascending order
     *         varint end                 the offset after the newest message
     *         varint oldest              the offset of the oldest message on the broker's disk
     *         varint oldestMillis + 1    when that message was stored; 0: unknown
     *     ...                            decoders skip the rest of the name
     */

    /** The first byte. No topic in a row's key can contain it. */
    static final char MARK = '@';

    private static final int TRUNCATED = 1;
    private static final int TEXT_LENGTH_MAX = 255;
    private static final int FILTERS_MAX = 16;

    /** Creates details without turns, resets and a catalog. */
    public QueueDetails(
            boolean truncated,
            Map<String, Long> readable,
            Map<String, Group> groups,
            Map<String, List<Position>> rows,
            Map<String, List<Cause>> causes,
            Map<String, List<Read>> reads,
            Map<String, List<String>> filters) {
        this(truncated, readable, groups, rows, causes, reads, filters, null, Map.of(), null);
    }

    /**
     * A queue whose consumer has pulled messages after the position's offset.
     *
     * @param pulled the offset after the last of them
     * @param kind one of the constants; later versions may add more
     */
    public record Read(int queueId, long pulled, long kind) {
        /** The consumer's application decides when to commit them. */
        public static final long UNCOMMITTED = 0;

        /** A push consumer has not finished the first of them, and may have processed the others. */
        public static final long BLOCKED = 1;

        /** An ordered consumer has not finished the first of them, and has not begun the others. */
        public static final long BLOCKED_IN_ORDER = 2;
    }

    /** A queue with unread messages, and the {@linkplain LagCause#code code} of what would keep the group from them. */
    public record Cause(int queueId, long code) {}

    /**
     * A group on one broker.
     *
     * @param consumers the number of connected consumers, or {@link QueueReportBody#NONE} if the broker cannot see them
     * @param deadLetters the sum of the ends of the group's dead-letter queues
     * @param deadLettersPerMinute the mean of the last 5 minutes, rounded up
     */
    public record Group(long consumers, long deadLetters, long deadLettersPerMinute) {}

    /**
     * A position that has a client or has lost messages.
     *
     * @param expired the number of messages that the broker deleted before the group read them
     */
    public record Position(
            int queueId, long expired, @Nullable Client client) {}

    /**
     * A position's latest reset.
     *
     * @param observation the {@linkplain ResetObservation#code code} of what the broker has seen of it
     * @param offset the consumer's own offset, or the group's before a reset that was followed; -1 if it is unknown
     */
    public record Reset(int queueId, long observation, long target, long offset) {}

    /** The consumer that has a queue. Either part is "" if it is unknown. */
    public record Client(String id, String address) {}

    byte[] encode() {
        ByteWriter out = new ByteWriter(256);
        out.u8(MARK);
        out.u8(truncated ? TRUNCATED : 0);
        out.varint(readable.size());
        readable.forEach((topic, queues) -> {
            out.text(topic);
            out.varint(queues);
        });
        out.varint(groups.size());
        groups.forEach((name, group) -> {
            out.text(name);
            out.varint(group.consumers() + 1);
            out.varint(group.deadLetters());
            out.varint(group.deadLettersPerMinute());
        });
        List<Client> clients = rows.values().stream()
                .flatMap(List::stream)
                .map(Position::client)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        out.varint(clients.size());
        clients.forEach(client -> {
            out.text(client.id());
            out.text(client.address());
        });
        out.varint(rows.size());
        rows.forEach((key, positions) -> {
            out.text(key);
            out.varint(positions.size());
            for (Position position : positions) {
                out.varint(position.queueId());
                out.varint(position.expired());
                out.varint(position.client() == null ? 0 : clients.indexOf(position.client()) + 1);
            }
        });
        boolean hasResets = !resets.isEmpty() || catalog != null;
        boolean hasReads = !reads.isEmpty() || !filters.isEmpty() || turns != null || hasResets;
        if (!causes.isEmpty() || hasReads) {
            out.varint(causes.size());
            causes.forEach((key, queues) -> {
                out.text(key);
                out.varint(queues.size());
                for (Cause cause : queues) {
                    out.varint(cause.queueId());
                    out.varint(cause.code());
                }
            });
        }
        if (hasReads) {
            encodeReads(out);
        }
        if (turns != null || hasResets) {
            Objects.requireNonNullElse(turns, new QueueTurns(Map.of(), Map.of(), false))
                    .encode(out);
        }
        if (hasResets) {
            encodeResets(out);
        }
        if (catalog != null) {
            catalog.encode(out);
        }
        return out.take();
    }

    private void encodeResets(ByteWriter out) {
        out.varint(resets.size());
        resets.forEach((key, queues) -> {
            out.text(key);
            out.varint(queues.size());
            for (Reset reset : queues) {
                out.varint(reset.queueId());
                out.varint(reset.observation());
                out.varint(reset.target());
                out.varint(reset.offset() + 1);
            }
        });
    }

    private void encodeReads(ByteWriter out) {
        out.varint(reads.size());
        reads.forEach((key, queues) -> {
            out.text(key);
            out.varint(queues.size());
            for (Read read : queues) {
                out.varint(read.queueId());
                out.varint(read.pulled());
                out.varint(read.kind());
            }
        });
        out.varint(filters.size());
        filters.forEach((key, texts) -> {
            out.text(key);
            out.varint(texts.size());
            texts.forEach(out::text);
        });
    }

    /** Reads the next topic if it holds details. Otherwise returns null and leaves the reader where it was. */
    static @Nullable QueueDetails decodeIfPresent(byte[] bytes, ReportReader reader) {
        int start = reader.in().position();
        int length = reader.in().count("stringBytes", 1);
        int first = reader.in().position();
        if (length == 0 || bytes[first] != MARK) {
            reader.seek(start);
            return null;
        }
        reader.seek(first + 1);
        QueueDetails details = decode(bytes, reader, first + length);
        if (reader.in().position() > first + length) {
            throw BodyReader.corruption("the details exceed their length=" + length);
        }
        // Later versions may append more.
        reader.seek(first + length);
        reader.in().index("queues of the details", 1);
        return details;
    }

    private static QueueDetails decode(byte[] bytes, ReportReader reader, int end) {
        boolean truncated = reader.in().flags(TRUNCATED) != 0;
        Map<String, Long> readable = reader.byName(reader.count("topics"), at -> at.number("readable"));
        Map<String, Group> groups = reader.byName(
                reader.count("groups"),
                at -> new Group(at.number("consumers") - 1, at.number("deadLetters"), at.number("perMinute")));
        int[] clients = new int[reader.count("clients")];
        for (int i = 0; i < clients.length; i++) {
            clients[i] = reader.in().position();
            Client unused = readClient(reader.in());
        }
        Map<String, List<Position>> rows = reader.byName(
                reader.count("rows"),
                at -> at.byQueueId(queueId -> {
                    long expired = at.number("expired");
                    int client = at.in().index("client", clients.length + 1) - 1;
                    return new Position(
                            queueId, expired, client < 0 ? null : readClient(new BodyReader(bytes, clients[client])));
                }));
        Map<String, List<Cause>> causes = reader.in().position() >= end
                ? Map.of()
                : reader.byName(
                        reader.count("causes"), at -> at.byQueueId(queueId -> new Cause(queueId, at.number("cause"))));
        if (reader.in().position() >= end) {
            return new QueueDetails(truncated, readable, groups, rows, causes, Map.of(), Map.of());
        }
        Map<String, List<Read>> reads = reader.byName(
                reader.count("reads"),
                at -> at.byQueueId(queueId -> new Read(queueId, at.number("pulled"), at.number("kind"))));
        Map<String, List<String>> filters = reader.byName(reader.count("filters"), QueueDetails::readFilters);
        QueueTurns turns = reader.in().position() >= end ? null : QueueTurns.decode(reader);
        Map<String, List<Reset>> resets = reader.in().position() >= end
                ? Map.of()
                : reader.byName(
                        reader.count("resets"),
                        at -> at.byQueueId(queueId -> new Reset(
                                queueId, at.number("observation"), at.number("target"), at.number("offset") - 1)));
        BrokerCatalog catalog = reader.in().position() >= end ? null : BrokerCatalog.decode(reader, end);
        return new QueueDetails(truncated, readable, groups, rows, causes, reads, filters, turns, resets, catalog);
    }

    private static List<String> readFilters(ReportReader reader) {
        return Stream.generate(() -> readShort(reader.in()))
                .limit(reader.in().index("filters of a row", FILTERS_MAX + 1))
                .toList();
    }

    private static Client readClient(BodyReader in) {
        return new Client(readShort(in), readShort(in));
    }

    /** Many positions can refer to one client, so a long text would multiply the cost of decoding. */
    static String readShort(BodyReader in) {
        String text = in.text();
        if (text.length() > TEXT_LENGTH_MAX) {
            throw BodyReader.corruption("text length=" + text.length() + ", expected at most " + TEXT_LENGTH_MAX);
        }
        return text;
    }
}
