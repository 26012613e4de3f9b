package io.tidemark.scenarios.clients;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.progress.ProgressScenario;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Proxy;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Consumer;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A gRPC consumer behind a proxy in cluster mode survives a failover. It acknowledges every fifth message only at its second delivery.
 * Repeats are counted apart if the consumer saw its acknowledgement fail, because no broker can avoid those.
 *
 * @param routeSeconds how long the proxy keeps a route. It has one for POP requests and another for acknowledgements
 */
record FailoverBehindProxy(int routeSeconds) implements Scenario {
    private static final int MESSAGES_PER_SECOND = 60;
    private static final int RETRIED_ONE_IN = 5;
    private static final Pattern FAILED_ACKNOWLEDGEMENT =
            Pattern.compile("the acknowledgement of message (\\d+) failed");

    @Override
    public String name() {
        return "proxy-failover-" + routeSeconds + "s";
    }

    @Override
    public String description() {
        return "a gRPC consumer with retries survives a failover behind a proxy that keeps routes for " + routeSeconds
                + " s";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.withDefaultIntervals(Distribution.V5_5);
        stage.start(1, controller.release(), controller.nameServerSettings());
        stage.report().compare(name(), stage.sideBySide(side -> run(new Trial(side), controller)));
    }

    private Tally run(Trial trial, Replication.Controller controller) throws Exception {
        Side side = trial.side();
        Stage stage = side.stage();
        ElectedPair pair = new ElectedPair(trial, controller);
        List.of(pair.first(), pair.second()).forEach(ProgressScenario::enableTimers);
        pair.begin(0);
        String topic = "retried-" + side.name();
        pair.master().admin().createTopic(topic, Traffic.QUEUES);
        Proxy proxy = stage.own(
                new Proxy(side.directory().resolve("proxy"), pair.master(), stage.nameServer(), routeSeconds));
        proxy.awaitStarted();
        Consumer consumer = stage.own(new Consumer(
                side.directory().resolve("consumer"), Protocol.GRPC, proxy.grpcAddress(), topic, side.group()));
        consumer.start();
        side.meet();

        send(pair.master(), topic, 0, 30);
        Broker master = pair.failOver();
        send(master, topic, 30, 60);
        Set<Long> stored = Set.copyOf(Traffic.copies(master, topic, Traffic.QUEUES));
        Journal journal = consumer.journal();
        Trial.holdsWithin(
                Duration.ofMinutes(2),
                Duration.ofSeconds(1),
                () -> journal.since(Instant.now().minusSeconds(15)).isEmpty()
                        && Tally.of(stored, journal.consumed()).skipped() == 0);

        Tally tally = Tally.of(stored, journal.consumed());
        List<Long> acknowledged = new ArrayList<>(journal.consumed());
        FAILED_ACKNOWLEDGEMENT
                .matcher(String.join("\n", consumer.process().printed()))
                .results()
                .forEach(failure -> acknowledged.remove(Long.valueOf(failure.group(1))));
        int byBroker = Tally.of(stored, acknowledged).duplicates();
        String counts = "%s: %d repeats after a failed acknowledgement, and %d others"
                .formatted(side.name(), tally.duplicates() - byBroker, byBroker);
        if (side.hasPlugin()) {
            stage.report().count(counts, byBroker, MESSAGES_PER_SECOND);
        } else {
            // At least twice of what the plug-in may repeat.
            stage.report().fault(counts, byBroker >= 4 * MESSAGES_PER_SECOND);
        }
        return tally;
    }

    private static void send(Broker master, String topic, int firstSecond, int endSecond) throws Exception {
        long dueNanos = System.nanoTime();
        for (int id = firstSecond * MESSAGES_PER_SECOND; id < endSecond * MESSAGES_PER_SECOND; id++) {
            Map<String, String> properties = id % RETRIED_ONE_IN == 0 ? Map.of(Workload.FAIL_ONCE, "true") : Map.of();
            master.admin()
                    .send(
                            topic,
                            id % Traffic.QUEUES,
                            properties,
                            Integer.toString(id).getBytes(US_ASCII));
            dueNanos += TimeUnit.SECONDS.toNanos(1) / MESSAGES_PER_SECOND;
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
        }
    }
}
