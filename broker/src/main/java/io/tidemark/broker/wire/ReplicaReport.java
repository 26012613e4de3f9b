package io.tidemark.broker.wire;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One member's report, as described in core's {@code MemberReport}. Immutable. */
public final class ReplicaReport {
    /** The most peers, and the most groups, in a report. */
    public static final int ELEMENTS_MAX = 16;

    private static final int VERSION = 1;
    private static final int NAME_LENGTH_MAX = 255;

    /** The characters of the groups in one list. With this, the largest report stays below a node's 16 KiB. */
    private static final int GROUP_CHARACTERS_MAX = 400;

    /** A larger report has no room for the top groups and the neighbours. */
    private static final int BYTES_BEFORE_EXTRAS_MAX = 12 << 10;

    /** What stays the same while a process runs. */
    public static final class Identity {
        private final long session;
        private final String mode;
        private final String pluginVersion;
        private final String rocketMqVersion;

        /** @param session a random number */
        public Identity(long session, String mode, String pluginVersion, String rocketMqVersion) {
            this.session = session;
            this.mode = mode;
            this.pluginVersion = pluginVersion;
            this.rocketMqVersion = rocketMqVersion;
        }
    }

    /** The other end of a replication connection. */
    public static final class Peer {
        public final String link;
        public final boolean connected;

        /** For how long it has been connected or lost. */
        public final long sinceMillis;

        public Peer(String link, boolean connected, long sinceMillis) {
            this.link = link;
            this.connected = connected;
            this.sinceMillis = sinceMillis;
        }
    }

    private final FrameWriter out = new FrameWriter();

    /**
     * Encodes a report. Texts and lists are cut to what nodes accept.
     *
     * @param neighbours other brokers of the RocketMQ cluster, each with whether it is retired
     */
    public ReplicaReport(
            String address,
            Identity identity,
            long sequence,
            boolean stopping,
            Forecast forecast,
            String link,
            List<Peer> peers,
            List<UncoveredKind> uncovered,
            Map<String, Boolean> neighbours,
            List<String> settings) {
        out.varint(VERSION);
        name(address).varint(identity.session).varint(sequence).varint(stopping ? 1 : 0);
        name(identity.mode);
        name(identity.pluginVersion);
        name(identity.rocketMqVersion);
        write(forecast);
        name(link);
        list(peers, peer -> name(peer.link).varint(peer.connected ? 1 : 0).varint(peer.sinceMillis));
        out.varint(uncovered.size() + 1);
        uncovered.forEach(this::write);
        RepeatCount repeats = forecast.repeats;
        if (out.size() <= BYTES_BEFORE_EXTRAS_MAX) {
            writeTopGroups(repeats == null ? Collections.emptyMap() : repeats.byGroup);
            out.varint(neighbours.size());
            neighbours.forEach((broker, isRetired) -> name(broker).varint(isRetired ? 1 : 0));
            out.varint(repeats == null ? 0 : repeats.runningWithout);
            out.varint(repeats == null ? 0 : repeats.runningWith);
            list(settings, this::name);
        }
    }

    private void writeTopGroups(Map<String, Long> repeats) {
        List<String> groups = new ArrayList<>(repeats.keySet());
        groups.sort(Comparator.comparingLong(group -> -repeats.getOrDefault(group, 0L)));
        list(first(groups), group -> name(group).varint(repeats.getOrDefault(group, 0L)));
    }

    /** Returns the first groups, as many as have {@link #GROUP_CHARACTERS_MAX} together. */
    private static List<String> first(Collection<String> groups) {
        List<String> named = new ArrayList<>();
        int characters = 0;
        for (String group : groups) {
            characters += Math.min(group.length(), NAME_LENGTH_MAX);
            if (characters > GROUP_CHARACTERS_MAX) {
                break;
            }
            named.add(group);
        }
        return named;
    }

    public byte[] toBytes() {
        return out.toBytes();
    }

    private void write(Forecast forecast) {
        out.varint(
                forecast.outcome == Forecast.Outcome.PROTECTED
                        ? 0
                        : forecast.outcome == Forecast.Outcome.UNPROTECTED ? 1 : 2);
        name(forecast.kind);
        sentence(forecast.cause);
        sentence(forecast.remedy);
        name(forecast.role);
        out.varint(forecast.token);
        out.varint(Math.max(0, forecast.behindMillis + 1));
        out.varint(forecast.repeats == null ? 0 : forecast.repeats.without + 1);
        out.varint(forecast.repeats == null ? 0 : forecast.repeats.with + 1);
        list(forecast.skippedGroups, this::name);
    }

    private void write(UncoveredKind uncovered) {
        name(uncovered.kind);
        sentence(uncovered.description);
        sentence(uncovered.remedy);
        list(first(uncovered.groups), this::name);
        out.varint(uncovered.groups.size());
        out.varint(Math.max(0, uncovered.repeats + 1));
    }

    private <T> void list(List<T> elements, Consumer<T> writer) {
        int count = Math.min(elements.size(), ELEMENTS_MAX);
        out.varint(count);
        elements.subList(0, count).forEach(writer);
    }

    private FrameWriter name(String name) {
        return out.text(Texts.printable(name, NAME_LENGTH_MAX));
    }

    private void sentence(String text) {
        out.text(Texts.printable(text, Texts.SENTENCE_LENGTH_MAX));
    }
}
