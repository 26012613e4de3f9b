package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.safety.Trial.holdsWithin;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;

/** A broadcasting group is reset. The first pull erases a server-side reset, so only one instance replays, and the operator must accept that. */
record BroadcastingReset() implements Scenario {
    private static final int INSTANCES = 3;
    private static final long END = 5;

    @Override
    public String name() {
        return "broadcasting-reset";
    }

    @Override
    public String description() {
        return "a broadcasting group is reset, and the command neither hides nor denies that only one instance replays";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        // Broadcasting consumers would keep their offsets in the user's home. The client reads this once per JVM.
        System.setProperty(
                "rocketmq.client.localOffsetStoreDir",
                stage.directory().resolveSibling("broadcast-offsets").toString());
        stage.sideBySide(BroadcastingReset::run);
    }

    private static boolean run(Side side) throws Exception {
        Subscription orders = Subscription.onNewBroker(side, Distribution.V5_5_1);
        orders.fillTo(END);
        List<CountingConsumer> instances = new ArrayList<>();
        for (int i = 0; i < INSTANCES; i++) {
            CountingConsumer instance = orders.pushConsumer();
            instance.client.setMessageModel(MessageModel.BROADCASTING);
            instance.client.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
            instance.client.start();
            orders.broker
                    .process()
                    .await("an instance reads the topic", () -> Subscription.missing(instance.received(), 0, END) == 0);
            instances.add(instance);
        }

        if (side.hasPlugin()) {
            Operator operator = new Operator(orders);
            operator.checkNeedsRisk("--to-earliest");
            String output = operator.reset("--to-earliest", Operator.RISK, "--execute");
            orders.expect("--execute does not call the reset followed", !output.contains("The reset was followed"));
        } else {
            orders.reset(0);
        }
        // New messages end the long polls.
        orders.fillTo(END + 1);
        long oneReplay = (INSTANCES + 1) * END * Traffic.QUEUES;
        holdsWithin(
                Subscription.DELIVERY_TIMEOUT,
                () -> Subscription.below(Subscription.receivedBy(instances), END) >= oneReplay);
        List<Long> replayed = instances.stream()
                .map(instance -> Subscription.below(instance.received(), END) - END * Traffic.QUEUES)
                .toList();
        orders.expect(
                "the instances replay %s of %d messages".formatted(replayed, END * Traffic.QUEUES),
                Subscription.below(Subscription.receivedBy(instances), END) >= oneReplay);
        return true;
    }
}
