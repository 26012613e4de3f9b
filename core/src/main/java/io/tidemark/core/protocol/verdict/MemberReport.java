package io.tidemark.core.protocol.verdict;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.protocol.BodyReader;
import io.tidemark.core.protocol.InvalidFieldException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code REPORT_MEMBER}: one master's or slave's state.
 *
 * @param address the address at which clients reach the member; identifies it within its broker
 * @param session a random number that identifies the process
 * @param sequence a number above that of the session's earlier reports
 * @param stopping whether this is the last report before a clean stop
 * @param mode "full", "strict" or "observe"
 * @param link a slave's end of its replication connection, or "" if it has none
 * @param peers the other ends of the member's replication connections, including those that it has lost
 * @param uncovered the exceptions to the forecast, without members
 * @param topGroups the highest shares of the forecast's {@code repeatsWithout}, by group
 * @param neighbours some other brokers of the member's RocketMQ cluster, each with whether an operator has retired it
 * @param running the part of the forecast's repeats that consumers get even if they keep running; null if the report has no room for it
 * @param settings those of RocketMQ's settings that decide whether a failure loses messages, each as name=value
 */
public record MemberReport(
        String address,
        long session,
        long sequence,
        boolean stopping,
        String mode,
        String pluginVersion,
        String rocketMqVersion,
        Forecast forecast,
        String link,
        List<Peer> peers,
        List<Uncovered> uncovered,
        Map<String, Long> topGroups,
        Map<String, Boolean> neighbours,
        @Nullable Running running,
        List<String> settings) {
    /*
     * A member is one process of a broker: a master or a slave. It reports every 3 s, when one of its replication connections changes, and
     * when it stops. The node relays the report to the other nodes. Each keeps a member's latest report in memory, within limits. A report
     * expires after 10 s.
     *
     *     uint8    version, 1
     *     text     address: where clients reach the member; identifies it within its broker
     *     varint   session: random for each process
     *     varint   sequence: rises within the session
     *     uint8    1 if the member is stopping
     *     text     mode, pluginVersion, rocketMqVersion
     *     varint   outcome of its forecast: 0 PROTECTED, 1 UNPROTECTED, 2 UNKNOWN
     *     text     kind, cause, remedy, role
     *     varint   token of the claim that it holds, or 0
     *     varint   behindMillis, repeatsWithout, repeatsWith: each plus 1, or 0 if unknown
     *     varint   number of groups that Tidemark cannot store, at most 16; for each:
     *       text     name
     *     text     link: a slave's end of its replication connection; empty without one
     *     varint   number of peers, at most 16; for each:
     *       text     link: the other end of a replication connection
     *       uint8    1 if connected, 0 if lost
     *       varint   milliseconds since it was connected or lost
     *     varint   number of exceptions, at most 16, plus 1; 0 or absent if unknown; for each:
     *       text     kind, description, remedy
     *       varint   number of named groups, at most 16; for each:
     *         text     name
     *       varint   number of all its groups
     *       varint   repeats plus 1, or 0 if unknown
     *     varint   number of top groups, at most 16; absent if it would be 0, and nothing would follow; for each:
     *       text     name
     *       varint   its share of repeatsWithout
     *     varint   number of other brokers in the RocketMQ cluster, at most 512; for each:
     *       text     name
     *       uint8    1 if it is retired
     *     varint   the parts of repeatsWithout and repeatsWith that running consumers get too
     *     varint   number of RocketMQ's settings that decide a loss or a skip's expiry, at most 16; for each:
     *       text     name=value; timerMessages is no setting, but says whether the broker has had one
     *
     * A text is a varint length and printable ASCII: up to 1,000 characters for cause, description and remedy, 32 of a-z, 0-9 and - for
     * kind, and otherwise 255. A report has at most 16 KiB. Nodes ignore bytes after the last field.
     */

    private static final Uncovered PREVIOUS_SECRET = new Uncovered(
            Uncovered.PREVIOUS_SECRET,
            "A replica still signs with its account's previous secret. Revoking that secret would cut it off from Tidemark.",
            "Give it the new secret first, in a site with brokers/install.",
            List.of(),
            List.of(),
            0,
            -1);
    public static final int BYTES_MAX = 16 << 10;

    private static final int VERSION = 1;
    private static final int NAME_LENGTH_MAX = 255;
    private static final int SENTENCE_LENGTH_MAX = 1_000;
    private static final int ELEMENTS_MAX = 16;
    private static final int NEIGHBOURS_MAX = 512;

    /** In the order of their codes. */
    private static final List<Verdict> OUTCOMES = List.of(Verdict.PROTECTED, Verdict.UNPROTECTED, Verdict.UNKNOWN);

    /** Kinds become the values of a metric's label. */
    private static final Pattern KIND = Pattern.compile("[a-z0-9-]{0,32}");

    public MemberReport {
        peers = List.copyOf(peers);
        uncovered = List.copyOf(uncovered);
        topGroups = Map.copyOf(topGroups);
        neighbours = Map.copyOf(neighbours);
        settings = List.copyOf(settings);
    }

    /**
     * The result of the member's dry run of its own promotion or restart. An unknown number is -1.
     *
     * @param role "master", "slave", "acting-master" or "starting"
     * @param token the token of the claim that the member holds, or 0
     * @see BrokerVerdict
     */
    public record Forecast(
            Verdict outcome,
            String kind,
            String cause,
            String remedy,
            String role,
            long token,
            long behindMillis,
            long repeatsWithout,
            long repeatsWith,
            List<String> skippedGroups) {
        public Forecast {
            skippedGroups = List.copyOf(skippedGroups);
        }

        public boolean isOfMaster() {
            return role.equals("master") || role.equals("acting-master");
        }
    }

    /**
     * The other end of a replication connection.
     *
     * @param link its address as the member sees it
     * @param sinceMillis for how long it has been connected or lost
     */
    public record Peer(String link, boolean connected, long sinceMillis) {}

    /** Numbers of messages, without Tidemark and with it. */
    public record Running(long without, long with) {}

    /** Returns a copy without the peers that were lost at least this long before the report. */
    public MemberReport withoutPeersLostFor(long millis) {
        List<Peer> rest = peers.stream()
                .filter(peer -> peer.connected() || peer.sinceMillis() < millis)
                .toList();
        return with(rest, uncovered);
    }

    /** Returns a copy with the exception {@code previous-secret}. A full report has no place for it. */
    public MemberReport withPreviousSecret() {
        if (uncovered.size() == ELEMENTS_MAX) {
            return this;
        }
        MemberReport marked = with(
                peers,
                Stream.concat(Stream.of(PREVIOUS_SECRET), uncovered.stream()).toList());
        return marked.encode().length <= BYTES_MAX ? marked : this;
    }

    private MemberReport with(List<Peer> otherPeers, List<Uncovered> otherExceptions) {
        return new MemberReport(
                address,
                session,
                sequence,
                stopping,
                mode,
                pluginVersion,
                rocketMqVersion,
                forecast,
                link,
                otherPeers,
                otherExceptions,
                topGroups,
                neighbours,
                running,
                settings);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(256);
        out.u8(VERSION);
        out.text(address);
        out.varint(session);
        out.varint(sequence);
        out.u8(stopping ? 1 : 0);
        List.of(mode, pluginVersion, rocketMqVersion).forEach(out::text);
        out.varint(OUTCOMES.indexOf(forecast.outcome()));
        List.of(forecast.kind(), forecast.cause(), forecast.remedy(), forecast.role())
                .forEach(out::text);
        out.varint(forecast.token());
        out.varint(forecast.behindMillis() + 1);
        out.varint(forecast.repeatsWithout() + 1);
        out.varint(forecast.repeatsWith() + 1);
        out.varint(forecast.skippedGroups().size());
        forecast.skippedGroups().forEach(out::text);
        out.text(link);
        out.varint(peers.size());
        for (Peer peer : peers) {
            out.text(peer.link());
            out.u8(peer.connected() ? 1 : 0);
            out.varint(peer.sinceMillis());
        }
        out.varint(uncovered.size() + 1);
        uncovered.forEach(each -> write(out, each));
        if (!(topGroups.isEmpty() && neighbours.isEmpty() && running == null)) {
            out.varint(topGroups.size());
            topGroups.forEach((group, repeats) -> {
                out.text(group);
                out.varint(repeats);
            });
            out.varint(neighbours.size());
            neighbours.forEach((broker, isRetired) -> {
                out.text(broker);
                out.u8(isRetired ? 1 : 0);
            });
            if (running != null) {
                out.varint(running.without());
                out.varint(running.with());
            }
            if (running != null && !settings.isEmpty()) {
                out.varint(settings.size());
                settings.forEach(out::text);
            }
        }
        return out.take();
    }

    private static void write(ByteWriter out, Uncovered uncovered) {
        List.of(uncovered.kind(), uncovered.description(), uncovered.remedy()).forEach(out::text);
        out.varint(uncovered.groups().size());
        uncovered.groups().forEach(out::text);
        out.varint(uncovered.groupCount());
        out.varint(uncovered.repeats() + 1);
    }

    /**
     * Decodes a body. Ignores bytes after the last field, so that later plug-ins can add fields.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static MemberReport decode(byte[] bytes) {
        if (bytes.length > BYTES_MAX) {
            throw BodyReader.corruption("bytes=" + bytes.length + ", expected at most " + BYTES_MAX);
        }
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        return new MemberReport(
                name(in, "address"),
                in.varint(),
                number(in, "sequence"),
                in.flags(1) != 0,
                name(in, "mode"),
                name(in, "pluginVersion"),
                name(in, "rocketMqVersion"),
                readForecast(in),
                name(in, "link"),
                list(in, "peers", () -> new Peer(name(in, "peer"), in.flags(1) != 0, number(in, "sinceMillis"))),
                readUncovered(in),
                in.position() == bytes.length
                        ? Map.of()
                        : byName(in, "topGroups", ELEMENTS_MAX, () -> number(in, "repeats")),
                in.position() == bytes.length
                        ? Map.of()
                        : byName(in, "neighbours", NEIGHBOURS_MAX, () -> in.flags(1) != 0),
                in.position() == bytes.length
                        ? null
                        : new Running(number(in, "runningWithout"), number(in, "runningWith")),
                in.position() == bytes.length ? List.of() : list(in, "settings", () -> name(in, "setting")));
    }

    private static <V> Map<String, V> byName(BodyReader in, String what, int max, Supplier<V> value) {
        Map<String, V> values = new HashMap<>();
        for (int left = in.index(what, max + 1); left > 0; left--) {
            values.put(name(in, what), value.get());
        }
        return values;
    }

    private static List<Uncovered> readUncovered(BodyReader in) {
        int count = in.index("uncovered", ELEMENTS_MAX + 2) - 1;
        if (count < 0) {
            throw BodyReader.corruption("uncovered=0, expected the number of exceptions plus 1");
        }
        return elements(
                count,
                () -> new Uncovered(
                        kind(in),
                        text(in, "description", SENTENCE_LENGTH_MAX),
                        text(in, "remedy", SENTENCE_LENGTH_MAX),
                        List.of(),
                        list(in, "groups", () -> name(in, "group")),
                        number(in, "groupCount"),
                        number(in, "repeats") - 1));
    }

    private static Forecast readForecast(BodyReader in) {
        return new Forecast(
                OUTCOMES.get(in.index("outcome", OUTCOMES.size())),
                kind(in),
                text(in, "cause", SENTENCE_LENGTH_MAX),
                text(in, "remedy", SENTENCE_LENGTH_MAX),
                name(in, "role"),
                number(in, "token"),
                number(in, "behindMillis") - 1,
                number(in, "repeatsWithout") - 1,
                number(in, "repeatsWith") - 1,
                list(in, "skippedGroups", () -> name(in, "group")));
    }

    private static String kind(BodyReader in) {
        String kind = in.text();
        if (!KIND.matcher(kind).matches()) {
            throw BodyReader.corruption("invalid kind, expected at most 32 characters of a-z, 0-9 and '-'");
        }
        return kind;
    }

    private static <T> List<T> list(BodyReader in, String what, Supplier<T> element) {
        return elements(in.index(what, ELEMENTS_MAX + 1), element);
    }

    private static <T> List<T> elements(int count, Supplier<T> element) {
        List<T> elements = new ArrayList<>();
        for (int left = count; left > 0; left--) {
            elements.add(element.get());
        }
        return elements;
    }

    private static long number(BodyReader in, String what) {
        long value = in.varint();
        if (value < 0) {
            throw BodyReader.corruption(what + "=" + Long.toUnsignedString(value) + ", expected at most 63 bits");
        }
        return value;
    }

    private static String name(BodyReader in, String what) {
        return text(in, what, NAME_LENGTH_MAX);
    }

    private static String text(BodyReader in, String what, int lengthMax) {
        String text = in.text();
        if (text.length() > lengthMax || text.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw BodyReader.corruption(
                    "invalid " + what + ", expected at most " + lengthMax + " printable ASCII characters");
        }
        return text;
    }
}
