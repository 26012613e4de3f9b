package io.tidemark.scenarios.clients;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.StuckConsumer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An operator skips a backlog, and undoes that seconds later. Without {@code useServerSideResetOffset}, the client still pauses for the skip. */
record QuickUndo(Distribution release, boolean isServerSide) implements Scenario {
    private static final int BACKLOG = 100;
    private static final List<Integer> UNDO_SECONDS = List.of(1, 3, 6, 9);
    private static final Duration STALL_MAX = Duration.ofSeconds(90);

    @Override
    public String name() {
        return "quick-undo-" + (isServerSide ? "server-side" : release.version());
    }

    @Override
    public String description() {
        return "a " + (isServerSide ? "server" : "client")
                + "-side reset is undone within seconds, and the consumer continues";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Sides<Duration> stalls = stage.sideBySide(this::run);
        stage.report()
                .require(
                        "all consumers continue within " + STALL_MAX.toSeconds() + " s",
                        stalls.plugin().compareTo(STALL_MAX) < 0);
        stage.report().delay("the longest stall, against stock's", stalls.plugin(), stalls.stock());
    }

    private Duration run(Side side) throws Exception {
        Broker broker = side.broker("broker", release, JavaRuntime.current());
        broker.set("useServerSideResetOffset", isServerSide);
        broker.start();
        broker.admin().createTopic(side.topic(), 1);
        for (int id = 0; id < BACKLOG; id++) {
            send(side, broker, id);
        }
        side.stage().nameServer().awaitMaster(side.topic(), broker);
        side.meet();
        Map<Integer, StuckConsumer> readers = new TreeMap<>();
        for (int seconds : UNDO_SECONDS) {
            String group = side.group() + seconds;
            broker.admin().createGroup(group);
            broker.admin().commit(side.topic(), group, 0, 0);
            StuckConsumer reader =
                    side.stage().own(new StuckConsumer(side.stage().nameServer(), side.topic(), group));
            readers.put(seconds, reader);
            broker.process().await(group + " receives a message", reader.stuck::isDone);
        }

        Instant skipped = Instant.now();
        for (StuckConsumer reader : readers.values()) {
            reset(side, broker, reader, true);
        }
        for (Map.Entry<Integer, StuckConsumer> undo : readers.entrySet()) {
            Thread.sleep(Math.max(
                    0,
                    Duration.between(Instant.now(), skipped.plusSeconds(undo.getKey()))
                            .toMillis()));
            reset(side, broker, undo.getValue(), false);
            undo.getValue().released.complete(true);
        }
        send(side, broker, BACKLOG);
        // The new message can overtake the last undo.
        Trial.holdsWithin(
                STALL_MAX, () -> readers.values().stream().allMatch(reader -> reader.received.size() == BACKLOG + 1));
        List<Integer> counts =
                readers.values().stream().map(reader -> reader.received.size()).toList();
        String claim = "%s: the consumers received %s of %d messages".formatted(side.name(), counts, BACKLOG + 1);
        if (side.hasPlugin()) {
            side.stage().report().require(claim, counts.stream().allMatch(count -> count == BACKLOG + 1));
        } else {
            side.stage().report().note(claim);
        }
        return Duration.between(skipped, Instant.now());
    }

    private static void reset(Side side, Broker broker, StuckConsumer reader, boolean toEnd) throws Exception {
        String group = reader.client.getConsumerGroup();
        if (side.hasPlugin()) {
            side.stage().tidemark().reset(broker, side.topic(), group, Map.of(0, toEnd ? BACKLOG : 0L));
        } else {
            broker.admin().resetByTime(side.topic(), group, toEnd ? -1 : 0);
        }
    }

    private static void send(Side side, Broker broker, int id) throws IOException {
        broker.admin().send(side.topic(), 0, Map.of(), Integer.toString(id).getBytes(US_ASCII));
    }
}
