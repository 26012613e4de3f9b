package io.tidemark.scenarios.resets;

import io.tidemark.client.HistoryEvent;
import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;

/**
 * A running group is reset with {@code --as-of}. The table has the exact offset of that time only until the next commit, and the history has
 * an older one. So the plan and its execution can differ, which the plan must say. Stock has no such command.
 */
record AsOfWhileRunning() implements Scenario {
    private static final long RECORDED = 15;
    private static final long AT_THE_TIME = 25;

    /** The history takes a sample each minute. One between the commits would make both offsets exact. */
    private static final int LATEST_START_SECOND = 25;

    @Override
    public String name() {
        return "as-of-while-running";
    }

    @Override
    public String description() {
        return "a running group commits between the plan of a reset with --as-of and its execution";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Subscription orders = Subscription.onNewBroker(stage.side(BrokerKind.PLUGIN), Distribution.V5_5_1);
        orders.fillTo(RECORDED);
        orders.commit(1);
        // The history records the offsets of a reset at once.
        orders.reset(RECORDED);
        orders.awaitAt(orders.broker, RECORDED);
        CountingConsumer consumer = orders.pushConsumer();
        consumer.client.start();
        orders.broker
                .process()
                .await(
                        "Tidemark knows that the group runs",
                        () -> stage.tidemark()
                                        .client()
                                        .lag()
                                        .group(orders.group)
                                        .flatMap(lag -> lag.group().consumers())
                                        .orElse(0L)
                                > 0);
        orders.broker
                .process()
                .await("the first half of a minute", () -> Instant.now().getEpochSecond() % 60 <= LATEST_START_SECOND);
        long minute = Instant.now().getEpochSecond() / 60;
        orders.fillTo(AT_THE_TIME);
        orders.awaitInTidemark(AT_THE_TIME);

        // The table has the time of a move only to the second.
        Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2);
        orders.broker.process().await(time + " has passed", () -> Instant.now().isAfter(time));
        Operator operator = new Operator(orders);
        boolean warns = operator.reset("--as-of", time.toString(), "--explain").contains("may differ");
        Map<Integer, Long> planned = operator.targets("--as-of", time.toString());
        Report.requireEqual("the queues of the plan", planned.size(), Traffic.QUEUES);
        orders.fillTo(AT_THE_TIME + 1);
        orders.awaitInTidemark(AT_THE_TIME + 1);
        stage.report()
                .fault(
                        "the group commits again before the next sample",
                        Instant.now().getEpochSecond() / 60 == minute);

        operator.reset("--as-of", time.toString(), "--execute");
        HistoryEvent reset = stage.tidemark().events(orders.group).stream()
                .filter(event ->
                        event.kind() == HistoryEvent.Kind.RESET && event.time().isAfter(time))
                .findFirst()
                .orElseThrow();
        Map<Integer, Long> executed = new TreeMap<>();
        reset.changes()
                .forEach(change ->
                        executed.put(change.key().queueId(), change.after().orElseThrow()));
        orders.expect(
                "the plan has %s %s, and --execute sets %s"
                        .formatted(planned.values(), warns ? "with a warning" : "without a warning", executed.values()),
                warns || executed.equals(planned));
    }
}
