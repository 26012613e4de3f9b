package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;

/** Groups that read in ways which their offsets do not show. They run from this object's creation. Owned by one thread. */
final class ReadingGroups {
    private final GroupStage groups;
    private final Broker second;
    private final ScheduledExecutorService jobs = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> reading;

    /** Accessed only by the jobs' thread. */
    private long pulled;

    /**
     * @param second a broker that creates no groups
     * @param servesLitePulls whether the brokers know the request of this client's lite pull consumer
     */
    ReadingGroups(GroupStage groups, Broker second, boolean servesLitePulls) throws IOException, MQClientException {
        this.groups = groups;
        this.second = second;
        groups.stage().<AutoCloseable>own(jobs::shutdownNow);
        DefaultLitePullConsumer streaming = job("streaming");
        DefaultLitePullConsumer halted = job("halted");
        reading = jobs.scheduleWithFixedDelay(() -> step(streaming, halted, servesLitePulls), 0, 1, TimeUnit.SECONDS);

        groups.create("tags", 4, 0, 0);
        groups.consumer("tags", "A").start();
        groups.consumer("tags", "B").start();

        groups.create("extended", 1, 20, 0);
        second.admin().createTopic("extended", 1);
        second.admin().register();
        GroupStage.send(second, "extended", 0, "", 30);
        startAndAwaitRead(groups.consumer("extended", "*"));

        groups.create("paused", 1, 25, 0);
        groups.broker().admin().pauseGroup("paused");
        groups.consumer("paused", "*").start();

        groups.create("broadcasting", 1, 10, 3);
        DefaultMQPushConsumer broadcasting = groups.consumer("broadcasting", "*");
        broadcasting.setMessageModel(MessageModel.BROADCASTING);
        broadcasting.start();

        blockAtOffset5("poisoned", 1);
        blockAtOffset5("hung", 2);
    }

    /** Starts a consumer as Flink's connector does: it assigns its queue, and commits only at a checkpoint. */
    private DefaultLitePullConsumer job(String name) throws IOException, MQClientException {
        groups.create(name, 1, 1, 0);
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(name);
        consumer.setNamesrvAddr(groups.stage().nameServer().address());
        consumer.setClientIP(Installation.HOST);
        consumer.setInstanceName(name);
        consumer.setAutoCommit(false);
        groups.stage().<AutoCloseable>own(consumer::shutdown);
        consumer.start();
        consumer.assign(List.of(new MessageQueue(name, groups.broker().name(), 0)));
        return consumer;
    }

    private void step(DefaultLitePullConsumer streaming, DefaultLitePullConsumer halted, boolean servesLitePulls) {
        try {
            GroupStage.send(groups.broker(), "streaming", 0, "", 1);
            GroupStage.send(groups.broker(), "halted", 0, "", 1);
            if (!servesLitePulls) {
                // The request that a lite pull consumer of 4.9 sends.
                pulled += groups.broker()
                        .admin()
                        .pull("streaming", "streaming", 0, pulled, 32, false)
                        .size();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        streaming.poll(10);
        if (!halted.poll(10).isEmpty()) {
            halted.pause(List.of(new MessageQueue("halted", groups.broker().name(), 0)));
        }
    }

    /**
     * To rebalance, a consumer asks a random broker for its group's members. If that broker lacks the group, the consumer gets no
     * queue until it tries again after 20 s. {@code resume} makes it try at once.
     */
    private static void startAndAwaitRead(DefaultMQPushConsumer consumer) throws MQClientException {
        AtomicBoolean hasRead = new AtomicBoolean();
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            hasRead.set(true);
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
        Tidemark.awaitValue(
                "whether " + consumer.getConsumerGroup() + " has read a message",
                () -> {
                    consumer.resume();
                    return hasRead.get();
                },
                true);
    }

    private void blockAtOffset5(String name, int queues) throws IOException, MQClientException {
        groups.create(name, queues, 10, 0);
        CompletableFuture<ConsumeConcurrentlyStatus> never = new CompletableFuture<>();
        DefaultMQPushConsumer consumer = groups.consumer(name, "*");
        groups.stage().<AutoCloseable>own(() -> never.complete(ConsumeConcurrentlyStatus.CONSUME_SUCCESS));
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) ->
                messages.get(0).getQueueOffset() == 5 ? never.join() : ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
        consumer.start();
    }

    void check() throws InterruptedException {
        Report report = groups.stage().report();
        report.check("different tags are an alarm with both filters", () -> {
            awaitCause("tags", GroupStatus.STALLED, "mixed-filters");
            groups.requireDescription("tags", "different filters: 'A' and 'B'");
        });
        report.check("the messages on a broker that lacks the group are lag, and an alarm", () -> {
            awaitCause("extended", GroupStatus.STALLED, "group-missing");
            groups.requireDescription("extended", "lag is 30 messages", "does not exist on " + second.name());
        });
        report.check("a paused group is said to be paused", () -> {
            awaitCause("paused", GroupStatus.STOPPED, "paused");
            groups.requireDescription("paused", "lag is 25 messages", "is paused");
        });
        report.check(
                "the old offsets of a group that now broadcasts raise no alarm",
                () -> awaitCause("broadcasting", GroupStatus.IDLE, "broadcasting"));
        report.check("a skip is offered for one blocking message, with what it repeats", () -> {
            groups.statuses().await("poisoned", GroupStatus.STALLED);
            groups.requireDescription("poisoned", "repeats the 4 messages after it", "--to-offset 6");
        });
        report.check("no skip is offered to a consumer that is stuck in all its queues", () -> {
            groups.statuses().await("hung", GroupStatus.STALLED);
            groups.requireDescription("hung", "waits at offset 5");
        });
        report.check("a job that has stopped reading is STALLED, and is offered no skip", () -> {
            groups.statuses().await("halted", GroupStatus.STALLED);
            groups.requireDescription("halted", "waits at offset 0");
        });
        report.check("a stream job is healthy between its checkpoints", () -> {
            groups.statuses()
                    .await(
                            "60 uncommitted messages",
                            "streaming",
                            group -> Objects.requireNonNullElse(group.uncommitted(), 0L) >= 60);
            groups.requireDescription(
                    "streaming", "streaming is OK", "read but not committed", "Messages per second: ");
            requireEqual("the job has ended", reading.isDone(), false);
            requireEqual("its statuses", groups.statuses().seen("streaming"), Set.of(GroupStatus.OK));
        });
        jobs.shutdownNow();
    }

    private void awaitCause(String group, GroupStatus status, String cause) {
        groups.statuses()
                .await(
                        status + " (" + cause + ")",
                        group,
                        summary -> summary.status() == status
                                && Map.of(cause, List.of(group)).equals(summary.causes()));
    }
}
