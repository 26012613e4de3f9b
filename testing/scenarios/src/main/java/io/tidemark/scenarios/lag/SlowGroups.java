package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Report;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * Groups whose queues do not move for a minute at a time, although only two of them have a fault. They run from this object's creation. Owned
 * by one thread.
 */
final class SlowGroups {
    /** Two rounds of the slow consumer through its queues, and the end of the short backlog. */
    private static final Duration WATCHED = Duration.ofSeconds(130);

    private static final Duration PER_MESSAGE = Duration.ofSeconds(2);
    private static final int QUEUES = 16;
    private static final int POISON = 40;

    private final GroupStage groups;
    private final boolean isVersion5;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Instant start;
    private String unpolledId = "";

    /** @param isVersion5 whether the brokers know POP, and this client's lite pull consumer */
    SlowGroups(GroupStage groups, Broker second, boolean isVersion5) throws IOException, MQClientException {
        this.groups = groups;
        this.isVersion5 = isVersion5;
        groups.create("slow", QUEUES, 200, 0);
        groups.create("short", QUEUES, 48, 0);
        groups.create("poisoned", QUEUES, 200, 0);
        groups.create("ordered", 4, 200, 0);
        groups.create("spread", 1, 32, 0);
        new GroupStage(groups.stage(), second).create("spread", QUEUES, 100, 0);
        if (isVersion5) {
            groups.create("popping", QUEUES, 200, 0);
            groups.broker().admin().usePop("popping", "popping");
        }

        for (String group : List.of("slow", "short", "spread")) {
            slow(group, PER_MESSAGE, message -> false).start();
        }
        slow(
                        "poisoned",
                        PER_MESSAGE.dividedBy(2),
                        message -> message.getQueueId() == 3 && message.getQueueOffset() == POISON)
                .start();
        ordered().start();
        if (isVersion5) {
            DefaultMQPushConsumer popping = slow("popping", PER_MESSAGE, message -> false);
            popping.setClientRebalance(false);
            popping.start();
            startUnpolled();
        }
        groups.stage().<AutoCloseable>own(() -> {
            ended.countDown();
            released.complete(null);
        });
        start = Instant.now();
    }

    private DefaultMQPushConsumer slow(String group, Duration perMessage, Predicate<MessageExt> blocks)
            throws MQClientException {
        DefaultMQPushConsumer consumer = groups.consumer(group, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            if (blocks.test(messages.get(0))) {
                released.join();
            }
            return work(perMessage)
                    ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
                    : ConsumeConcurrentlyStatus.RECONSUME_LATER;
        });
        return consumer;
    }

    /** Has fewer threads than queues. */
    private DefaultMQPushConsumer ordered() throws MQClientException {
        DefaultMQPushConsumer consumer = groups.consumer("ordered", "*");
        consumer.setConsumeThreadMin(2);
        consumer.setConsumeThreadMax(2);
        consumer.registerMessageListener((MessageListenerOrderly) (messages, context) ->
                work(PER_MESSAGE) ? ConsumeOrderlyStatus.SUCCESS : ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT);
        return consumer;
    }

    /** Returns false if the scenario has ended meanwhile. */
    private boolean work(Duration duration) {
        try {
            return !ended.await(duration.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException shutdown) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** As rocketmq-spring can, adds a lite pull consumer that nothing polls to a listener's new group. */
    private void startUnpolled() throws IOException, MQClientException {
        Broker broker = groups.broker();
        broker.admin().createTopic("unpolled", 4);
        broker.admin().createGroup("unpolled");
        groups.stage().nameServer().awaitMaster("unpolled", broker);
        DefaultLitePullConsumer lite = new DefaultLitePullConsumer("unpolled");
        lite.setNamesrvAddr(groups.stage().nameServer().address());
        lite.setClientIP(Installation.HOST);
        lite.setInstanceName("template");
        lite.subscribe("unpolled", "*");
        groups.stage().<AutoCloseable>own(lite::shutdown);
        lite.start();
        unpolledId = lite.buildMQClientId();
        groups.consumer("unpolled", "*").start();
    }

    /** RocketMQ 5 gives a consumer the offset 0 if it starts at a queue that has recent messages, so these come later. */
    private void sendToUnpolled() throws IOException {
        for (int queueId = 0; queueId < 4; queueId++) {
            GroupStage.send(groups.broker(), "unpolled", queueId, "", 1);
        }
    }

    void check(OfferedCommands offered) throws InterruptedException {
        Report report = groups.stage().report();
        report.check("a slow consumer gets its time to catch up", () -> {
            while (Instant.now().isBefore(start.plus(WATCHED))) {
                Instant next = Instant.now().plusSeconds(10);
                groups.statuses()
                        .await("a pause", "slow", group -> Instant.now().isAfter(next));
                if (isVersion5) {
                    sendToUnpolled();
                }
            }
            groups.requireDescription("slow", "slow is OK", "it catches up in");
        });
        for (String group : isVersion5
                ? List.of("slow", "short", "spread", "ordered", "popping")
                : List.of("slow", "short", "spread", "ordered")) {
            Set<GroupStatus> seen = groups.statuses().seen(group);
            report.require(
                    group + " was only OK or IDLE: " + seen,
                    !seen.isEmpty() && Set.of(GroupStatus.OK, GroupStatus.IDLE).containsAll(seen));
        }
        report.check("a message that blocks one of a slow consumer's queues is found, and its commands work", () -> {
            groups.statuses().await("poisoned", GroupStatus.STALLED);
            String printed = groups.requireDescription(
                    "poisoned", "waits at offset " + POISON + " of poisoned queue 3", "--to-offset " + (POISON + 1));
            requireEqual("the commands in " + printed, offered.runAll(printed).size(), 3);
        });
        if (isVersion5) {
            report.check("a consumer that is never polled is an alarm that names it", () -> {
                groups.statuses().await("unpolled", GroupStatus.STALLED);
                groups.requireDescription("unpolled", "the consumer " + unpolledId);
                Map<Integer, Long> offsets = groups.broker().admin().offsets("unpolled", "unpolled");
                report.fault("its queues have no offset: " + offsets, offsets.size() == 2);
            });
        }
        report.check("a slow consumer that outlives its broker is not stalled", this::outliveBroker);
    }

    private void outliveBroker() throws IOException, InterruptedException {
        groups.broker().kill();
        groups.broker().start();
        Instant end = Instant.now().plusSeconds(70);
        StatusWatch after = new StatusWatch(groups.stage());
        after.await("a round of turns", "slow", group -> Instant.now().isAfter(end));
        requireEqual("the statuses after the restart", after.seen("slow"), Set.of(GroupStatus.OK));
    }
}
