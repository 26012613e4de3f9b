package io.tidemark.advice;

import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The resets that deliver skipped messages. They are RocketMQ's, because an observing broker rejects Tidemark's. The messages are still
 * in the master's queues: it stored them under offsets that the consumers had already passed on the previous master.
 */
record Replay(List<String> advice, List<List<String>> commands) {
    private static final String SERVER_SIDE = "useServerSideResetOffset";

    static Replay without(String why) {
        return new Replay(List.of(why), List.of());
    }

    /** Returns the resets for the broker's present master and settings, which may have changed since the skip. */
    static Replay of(SkipNote skip, String brokerName, Map<String, BrokerFacts> brokers) {
        BrokerFacts broker = Objects.requireNonNull(brokers.get(brokerName));
        BrokerListBody.Broker claim = broker.claim();
        Optional<String> serverSide = broker.setting(SERVER_SIDE);
        if (skip.broadcasting()) {
            return without(
                    "The group broadcasts, so each consumer keeps its own offsets. Stop each one, and lower those"
                            + " queues to their first skipped offsets in its offsets.json.");
        } else if (claim == null || serverSide.isEmpty()) {
            return without("The command that delivers them follows once the master reports with a current jar.");
        } else if (serverSide.get().equals("false")) {
            return byTime(skip, brokers);
        }
        return skip.ranges().stream().anyMatch(range -> range.from() == 0)
                ? fromStart(skip)
                : byQueue(skip, claim.owner());
    }

    private static Replay byQueue(SkipNote skip, String master) {
        Map<Integer, Long> targets = new TreeMap<>();
        skip.ranges().forEach(range -> targets.merge(range.queueId(), range.from(), Math::min));
        List<List<String>> commands = new ArrayList<>();
        targets.forEach((queueId, offset) -> commands.add(
                reset(skip, "-b", master, "-q", queueId.toString(), "-o", offset.toString(), "-s", "now")));
        return new Replay(
                List.of(
                        "To deliver them, reset " + (commands.size() == 1 ? "the" : "each")
                                + " queue as below. The consumers can keep running.",
                        "The group then also repeats all later messages of "
                                + (commands.size() == 1 ? "that queue." : "those queues.")),
                commands);
    }

    /** mqadmin ignores {@code -o 0}. A later time than 0 could move a lagging queue forward, because such a broker ignores {@code -f}. */
    private static Replay fromStart(SkipNote skip) {
        return new Replay(
                List.of(
                        "mqadmin cannot reset a single queue to offset 0, so this command resets the whole topic to its start.",
                        "The group then also repeats every other message that any broker still has of that topic."),
                List.of(reset(skip, "-s", "0")));
    }

    /** RocketMQ 4.9 finds any one of the messages of a millisecond, so the command names the millisecond before. */
    private static Replay byTime(SkipNote skip, Map<String, BrokerFacts> brokers) {
        long millis = Math.max(0, skip.storedMillis() - 1);
        List<String> advice = new ArrayList<>(List.of(
                "To deliver them, reset the whole topic as below. This broker cannot reset a single queue.",
                "The group then also repeats the topic's other messages since " + Words.time(millis)
                        + ", on all brokers.",
                "Stop pull consumers first, because they ignore this reset. Push consumers can keep running."));
        List<String> forcing = brokers.entrySet().stream()
                .filter(broker -> broker.getValue().setting(SERVER_SIDE).equals(Optional.of("true")))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!forcing.isEmpty()) {
            advice.add("If the topic is also on " + Words.some(forcing)
                    + ", first let the group read up to that time there." + " With " + SERVER_SIDE
                    + "=true, the reset would skip older messages that still wait.");
        }
        return new Replay(advice, List.of(reset(skip, "-s", Long.toString(millis), "-f", "false")));
    }

    private static List<String> reset(SkipNote skip, String... options) {
        return Stream.concat(
                        Stream.of("mqadmin", "resetOffsetByTime", "-g", skip.group(), "-t", skip.topic()),
                        Stream.of(options))
                .toList();
    }
}
