package io.tidemark.scenarios.clients;

import static java.util.stream.Collectors.toMap;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks that a reset in Tidemark rewinds a running consumer that has caught up, and prints how soon. */
record RunningReset(Side side, Broker broker, Traffic traffic) {

    /** Does nothing on the stock side. */
    void check() throws IOException, InterruptedException {
        if (!side.hasPlugin()) {
            return;
        }
        Report report = side.stage().report();
        report.check("a reset in Tidemark rewinds the idle consumer", () -> rewind("idle"));
        traffic.awaitCaughtUp(broker);
        traffic.producer().start();
        traffic.awaitFlow();
        report.check("a reset in Tidemark rewinds the busy consumer", () -> rewind("busy"));
        traffic.producer().stop();
    }

    private void rewind(String state) throws Exception {
        Journal journal = traffic.consumer().journal();
        List<Journal.Delivery> before = journal.deliveries();
        Set<Long> earlier = Set.copyOf(before.stream().map(Journal.Delivery::id).toList());
        Map<Integer, Long> starts = IntStream.range(0, Traffic.QUEUES).boxed().collect(toMap(id -> id, id -> 0L));
        long startMillis = Instant.now().toEpochMilli();
        side.stage().tidemark().reset(broker, traffic.topic(), traffic.group(), starts);
        traffic.consumer()
                .process()
                .await(
                        "the consumer reads " + earlier.size() + " messages again",
                        () -> receivedAfter(before.size()).keySet().containsAll(earlier));
        Map<Long, Long> received = receivedAfter(before.size());
        received.keySet().retainAll(earlier);
        var times = received.values().stream()
                .mapToLong(millis -> millis - startMillis)
                .summaryStatistics();
        side.stage()
                .report()
                .note("reset, %s consumer: the first message is read again after %d ms, all %d after %d ms"
                        .formatted(state, times.getMin(), times.getCount(), times.getMax()));
    }

    /** Returns when each message was first received after this many deliveries, in milliseconds since the epoch. */
    private Map<Long, Long> receivedAfter(int deliveries) throws IOException {
        return traffic.consumer().journal().deliveries().stream()
                .skip(deliveries)
                .collect(toMap(Journal.Delivery::id, Journal.Delivery::epochMillis, Math::min));
    }
}
