package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** Groups that an operator moves, and consumers that follow late or never. Each queue has 100 messages. */
record MovedGroups(GroupStage groups) {
    void check() throws InterruptedException {
        Report report = groups.stage().report();
        report.check("updateConsumeOffset is a reset with an undo", this::updateConsumeOffset);
        report.check("a reset outlasts a consumer that commits its old offset and dies", () -> {
            for (String group : List.of("dying", "ignoring")) {
                groups.create(group, 1, 100, 90);
                groups.awaitOffset(group, 90);
                reset(group, 20);
                groups.awaitOffset(group, 20);
                pullAndCommit(group, 90);
                pullAndCommit(group, 90);
                requireEqual("offsets", groups.broker().admin().offsets(group, group), Map.of(0, 20L));
            }
        });
        report.check("a push consumer follows a rewind and a skip without further events", this::followedResets);
        report.check("a job that replays with one filtered pull keeps its commit", this::filteredReplay);
        report.check("a reset that a consumer ignores is said to be lost", () -> {
            Tidemark.awaitValue(
                    "events",
                    () -> {
                        pullAndCommit("ignoring", 95);
                        return events("ignoring");
                    },
                    List.of("REWIND 20>95 reset lost: the consumer kept its own offset (reset=lost)", "RESET 90>20 "));
            groups.statuses()
                    .await(
                            "the cause",
                            "ignoring",
                            group -> group.causes() != null && group.causes().containsKey("reset-lost"));
            groups.requireDescription("ignoring", "A reset was lost");
            groups.awaitOffset("dying", 20);
            requireEqual("events", events("dying"), List.of("RESET 90>20 "));
        });
    }

    /** Sends the request of {@code updateConsumeOffset} on a connection of its own. */
    private void updateConsumeOffset() throws Exception {
        String group = "moved";
        groups.create(group, 1, 100, 40);
        groups.awaitOffset(group, 40);
        try (Remoting tool = new Remoting()) {
            for (long target : List.of(70L, 20L)) {
                String address = groups.broker().address();

                tool.call(
                        address,
                        RequestCode.UPDATE_CONSUMER_OFFSET,
                        Map.of(
                                "topic",
                                group,
                                "consumerGroup",
                                group,
                                "queueId",
                                0,
                                "commitOffset",
                                target,
                                "bname",
                                groups.broker().name()));
                Tidemark.awaitValue(
                        "the event", () -> events(group).get(0), "RESET 40>" + target + " reset at the broker");
                groups.tools()
                        .tidemark("undo", Long.toString(history(group).get(0).revision()), "--execute");
                groups.awaitOffset(group, 40);
                // The broker ignores commits until a pull has taken the undo.
                pullAndCommit(group, 40);
            }
        }
    }

    /** The consumer is slow, so that the offset stays near each target for long enough to be published. */
    private void followedResets() throws Exception {
        String group = "following";
        groups.create(group, 1, 100, 50);
        DefaultMQPushConsumer consumer = groups.consumer(group, "*");
        Set<Long> received = ConcurrentHashMap.newKeySet();
        consumer.setConsumeThreadMin(1);
        consumer.setPullBatchSize(1);
        consumer.setPullInterval(1_000);
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            received.add(messages.get(0).getQueueOffset());
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
        Tidemark.awaitValue("the consumer runs", () -> received.contains(51L), true);
        for (long target : List.of(10L, 97L)) {
            reset(group, target);
            Tidemark.awaitValue("a message after " + target, () -> received.contains(target + 2), true);
        }
        groups.awaitOffset(group, 100);
        requireEqual(
                "events",
                history(group).stream().map(HistoryEvent::kind).toList(),
                List.of(HistoryEvent.Kind.RESET, HistoryEvent.Kind.RESET));
    }

    /** The job knows its offset, so it sends no query. */
    @SuppressWarnings("deprecation") // batch jobs still use this consumer
    private void filteredReplay() throws Exception {
        String group = "filtering";
        groups.create(group, 1, 99, 90);
        GroupStage.send(groups.broker(), group, 0, "wanted", 1);
        groups.awaitOffset(group, 90);
        reset(group, 20);
        groups.awaitOffset(group, 20);
        pullAndCommit(group, 90);

        DefaultMQPullConsumer job = new DefaultMQPullConsumer(group);
        job.setNamesrvAddr(groups.stage().nameServer().address());
        job.setClientIP(Installation.HOST);
        groups.stage().<AutoCloseable>own(job::shutdown);
        job.start();
        MessageQueue queue = new MessageQueue(group, groups.broker().name(), 0);
        job.updateConsumeOffset(queue, job.pull(queue, "wanted", 20, 32).getNextBeginOffset());
        job.getDefaultMQPullConsumerImpl().getOffsetStore().persist(queue);
        groups.awaitOffset(group, 100);
    }

    private void reset(String group, long offset) throws TidemarkException {
        groups.stage().tidemark().reset(groups.broker(), group, group, Map.of(0, offset));
    }

    /** Pulls as the Go client does while it waits to continue from a reset. */
    private void pullAndCommit(String group, long offset) throws IOException {
        groups.broker().admin().sendPull(group, group, 0, offset, 1, true);
    }

    private List<HistoryEvent> history(String group) throws TidemarkException {
        return groups.stage()
                .tidemark()
                .client()
                .history()
                .events(HistoryQuery.ofGroup(group))
                .items();
    }

    /** Returns the group's events, newest first. */
    private List<String> events(String group) throws TidemarkException {
        return history(group).stream()
                .map(event ->
                        event.kind() + " " + event.changes().get(0).before().orElse(-1L) + ">"
                                + event.changes().get(0).after().orElse(-1L) + " " + event.reason())
                .toList();
    }
}
