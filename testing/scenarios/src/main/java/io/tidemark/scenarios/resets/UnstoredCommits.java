package io.tidemark.scenarios.resets;

import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.rocketmq.SingleRequest;
import io.tidemark.scenarios.run.Side;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** A consumer commits synchronously where Tidemark does not get its offset. Such a commit fails, except mqadmin's and one to a light message queue. */
record UnstoredCommits(Distribution release) implements ResetScenario {
    private static final long TARGET = 10;
    private static final long SECOND_TARGET = 20;
    private static final long COMMITTED = 30;
    private static final long END = 40;

    @Override
    public String name() {
        return "unstored-commits-" + release.version();
    }

    @Override
    public String description() {
        return "synchronous commits behind a reset, also mqadmin's after a crash, beyond the queue's end, and of a light message queue";
    }

    @Override
    public void run(Side side) throws Exception {
        Broker broker = side.broker("broker", release, JavaRuntime.current());
        broker.set("enableLmq", true);
        broker.start();
        Subscription orders = new Subscription(side, broker, side.topic(), side.group());
        Subscription survivor = new Subscription(side, broker, "survivor-" + side.topic(), "survivor-" + side.group());
        Subscription paused = orders.beside("paused");
        for (Subscription subscription : List.of(orders, survivor, paused)) {
            subscription.fillTo(TARGET, END);
            subscription.commit(COMMITTED);
        }
        try (Remoting consumer = new Remoting()) {
            register(consumer, orders);
            check(orders, "a commit", commit(consumer, orders, orders.topic, COMMITTED), null);
            check(orders, "a negative offset", commit(consumer, orders, "%RETRY%" + orders.group, -1), "negative");
            check(orders, "a light message queue", commit(consumer, orders, "%LMQ%sensor", 0), null);
            commitBehindReset(consumer, orders);
        }
        if (release != Distribution.V4_9) {
            resetOneQueueAgain(orders);
        }
        try (Remoting consumer = new Remoting()) {
            register(consumer, paused);
            // RocketMQ 4.9 selects the message that is nearest to a time, so only the start is certain.
            new Operator(paused).resetAtBroker(0, paused.timeOf(0));
        }
        broker.kill();
        broker.start();
        try (Remoting consumer = new Remoting()) {
            register(consumer, survivor);
            RemotingCommand response = commit(consumer, survivor, survivor.topic, END + 100);
            check(survivor, "a survivor's commit", response, "stored offset=" + END + " instead");
            checkOffset(survivor, END);
        }
        resumeAfterCrash(paused);
    }

    /** The consumer has missed mqadmin's reset, and commits the offset in its memory. Its successor must replay, and a later one must not. */
    private static void resumeAfterCrash(Subscription paused) throws Exception {
        try (Remoting consumer = new Remoting()) {
            register(consumer, paused);
            check(
                    paused,
                    "a commit behind mqadmin's reset, after a crash",
                    commit(consumer, paused, paused.topic, COMMITTED),
                    "the queue was reset");
        }
        checkOffset(paused, 0);
        CountingConsumer successor = paused.pushConsumer();
        successor.client.start();
        paused.sendAndAwait(successor::received);
        paused.broker.process().await("the consumer commits the new messages", paused::isSettled);
        paused.broker.stop();
        paused.broker.start();
        paused.sendAndAwait(successor::received);
        List<Long> received = successor.received();
        int missing = Subscription.missing(received, 0, END);
        long repeated = received.size() - received.stream().distinct().count();
        paused.expect(
                "the replay lacks %d messages, and repeats %d".formatted(missing, repeated),
                missing == 0 && repeated == 0);
    }

    private static void commitBehindReset(Remoting consumer, Subscription orders) throws Exception {
        orders.reset(TARGET);
        if (orders.side.hasPlugin()) {
            orders.awaitAt(orders.broker, TARGET);
        }
        check(orders, "a commit behind a reset", commit(consumer, orders, orders.topic, END), "the queue was reset");
        checkOffset(orders, TARGET);
        check(orders, "a commit of the reset's target", commit(consumer, orders, orders.topic, TARGET), null);
    }

    /** Sends the requests of {@code mqadmin resetOffsetByTime} for one queue. The broker ignores its commit while the first reset waits. */
    private static void resetOneQueueAgain(Subscription orders) throws IOException {
        Map<String, ?> commit = Map.of(
                "topic", orders.topic, "consumerGroup", orders.group, "queueId", 0, "commitOffset", SECOND_TARGET);
        RemotingCommand response = new SingleRequest(LanguageCode.JAVA, RequestCode.UPDATE_CONSUMER_OFFSET, commit)
                .send(orders.broker, Subscription.DELIVERY_TIMEOUT)
                .orElseThrow();
        check(orders, "the commit of mqadmin behind a reset", response, null);
        Map<String, ?> reset = Map.of(
                "topic",
                orders.topic,
                "group",
                orders.group,
                "queueId",
                0,
                "offset",
                SECOND_TARGET,
                "timestamp",
                0,
                "isForce",
                false);
        orders.stage.remoting().call(orders.broker.address(), RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, reset);
        checkOffset(orders, SECOND_TARGET);
    }

    /** @param error a part of the remark of the plug-in's error, or null if the commit must succeed */
    private static void check(
            Subscription subscription, String what, RemotingCommand response, @Nullable String error) {
        String remark = Objects.toString(response.getRemark(), "no remark");
        subscription.expect(
                "%s gets code %d (%s)".formatted(what, response.getCode(), remark),
                error == null
                        ? response.getCode() == ResponseCode.SUCCESS
                        : response.getCode() == ResponseCode.SYSTEM_ERROR && remark.contains(error));
    }

    private static void checkOffset(Subscription subscription, long expected) throws IOException {
        long offset = subscription.offsetsAt(subscription.broker).getOrDefault(0, -1L);
        subscription.expect("the broker then has the offset " + offset, offset == expected);
    }

    private static void register(Remoting consumer, Subscription subscription) throws IOException {
        Map<String, ?> data = Map.of(
                "groupName",
                subscription.group,
                "consumeType",
                "CONSUME_PASSIVELY",
                "messageModel",
                "CLUSTERING",
                "subscriptionDataSet",
                List.of(Map.of("topic", subscription.topic, "subString", "*")));
        consumer.callWithJson(
                subscription.broker.address(),
                RequestCode.HEART_BEAT,
                Map.of("clientID", subscription.group, "consumerDataSet", List.of(data)));
    }

    private static RemotingCommand commit(Remoting consumer, Subscription subscription, String topic, long offset)
            throws IOException {
        Map<String, ?> fields =
                Map.of("topic", topic, "consumerGroup", subscription.group, "queueId", 0, "commitOffset", offset);
        return consumer.send(subscription.broker.address(), RequestCode.UPDATE_CONSUMER_OFFSET, fields, null);
    }
}
