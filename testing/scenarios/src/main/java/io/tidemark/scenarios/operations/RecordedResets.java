package io.tidemark.scenarios.operations;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Mqadmin;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Resets a running group in each way, and requires that the history has each queue's move once. */
public record RecordedResets(Platform platform, boolean observes) implements Scenario {

    private static final int MESSAGES = 200;

    @Override
    public String name() {
        return "recorded-resets-" + platform.release().version() + (observes ? "-observe" : "");
    }

    @Override
    public String description() {
        return "one reset of a running group is one event in the history";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker broker = side.broker("broker", platform.release(), platform.java());
        if (observes) {
            broker.set("tidemarkMode", "observe");
        }
        broker.start();
        Traffic traffic = side.traffic(broker);
        traffic.producer().send(MESSAGES);
        traffic.consumer().start();
        Mqadmin mqadmin = new Mqadmin(side, platform);
        List<String> reset = List.of("resetOffsetByTime", "-g", traffic.group(), "-t", traffic.topic(), "-s", "1");
        List<String> resetOne = new ArrayList<>(reset);
        resetOne.addAll(List.of("-b", broker.address(), "-q", "1", "-o", "0"));
        Set<Integer> all = Set.of(0, 1, 2, 3);
        for (boolean isBusy : List.of(false, true)) {
            Replay replay = new Replay(stage, broker, traffic, isBusy);
            replay.check("mqadmin's reset", all, () -> mqadmin.run(reset, false));
            if (platform != Platform.V4_9) {
                replay.check("mqadmin's reset of one queue", Set.of(1), () -> mqadmin.run(resetOne, false));
            }
            if (!observes) {
                Map<Integer, Long> starts = all.stream().collect(Collectors.toMap(id -> id, id -> 0L));
                replay.check(
                        "a reset in Tidemark",
                        all,
                        () -> stage.tidemark().reset(broker, traffic.topic(), traffic.group(), starts));
            }
        }
    }

    /** @param isBusy whether messages arrive during the reset */
    private record Replay(Stage stage, Broker broker, Traffic traffic, boolean isBusy) {

        /** @param reset moves the queues to their start */
        void check(String what, Set<Integer> queues, Report.Check reset) throws InterruptedException {
            stage.report().check(what + " of " + (isBusy ? "a busy" : "an idle") + " consumer is one event", () -> {
                awaitCaughtUp();
                Set<Long> earlier = traffic.stored(broker);
                long revision = events(0).stream()
                        .mapToLong(HistoryEvent::revision)
                        .max()
                        .orElse(0);
                Instant start = Instant.now();
                if (isBusy) {
                    traffic.producer().start();
                }
                try {
                    reset.run();
                } finally {
                    traffic.producer().stop();
                }
                // Wakes the consumer's long polls.
                traffic.producer().send(Traffic.QUEUES);
                traffic.consumer()
                        .process()
                        .await(
                                "the consumer reads the queues again",
                                () -> traffic.consumer().journal().since(start).stream()
                                                .filter(delivery -> earlier.contains(delivery.id()))
                                                .count()
                                        > MESSAGES / Traffic.QUEUES * (queues.size() - 0.5));
                awaitCaughtUp();
                List<HistoryEvent> events = events(revision);
                requireEqual(
                        "the moves in " + events,
                        events.stream()
                                .flatMap(event -> event.changes().stream()
                                        .map(change -> event.kind() + " of queue "
                                                + change.key().queueId()))
                                .sorted()
                                .toList(),
                        queues.stream()
                                .sorted()
                                .map(id -> "RESET of queue " + id)
                                .toList());
            });
        }

        private void awaitCaughtUp() throws Exception {
            Tidemark tidemark = stage.tidemark();
            tidemark.awaitOffsets(broker, traffic.topic(), traffic.group(), traffic.awaitCaughtUp(broker));
        }

        private List<HistoryEvent> events(long revision) throws TidemarkException {
            return stage.tidemark().events(traffic.group()).stream()
                    .filter(event -> event.revision() > revision)
                    .toList();
        }
    }
}
