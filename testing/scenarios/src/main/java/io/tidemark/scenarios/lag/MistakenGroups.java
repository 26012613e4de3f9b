package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueByConfig;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;

/** Groups whose consumers or operators made a common mistake, and a healthy group beside them. Owned by one thread. */
final class MistakenGroups {
    private static final long MESSAGES = 10;
    private static final long POISON = 5;

    private final Stage stage;
    private final Broker broker;
    private final OperatorTools tools;
    private final StatusWatch statuses;
    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
    private int consumers;

    MistakenGroups(Stage stage, Broker broker) {
        this.stage = stage;
        this.broker = broker;
        this.tools = new OperatorTools(stage);
        this.statuses = new StatusWatch(stage);
    }

    void run() throws Exception {
        startGroups();
        Report report = stage.report();
        report.check("a new group starts at the end, given only group and topic", () -> {
            broker.admin().createGroup("fresh");
            tools.shell("tidemark offsets reset -g fresh -t bills --to-latest --execute", 0);
            stage.tidemark()
                    .awaitOffsets(broker, "bills", "fresh", broker.admin().ends("bills", 4));
        });
        report.check("offsets from before a topic was re-created are rejected", this::recreateTopic);
        report.check("the unread messages of a shrunk topic are named", this::shrinkTopic);
        report.check("a stuck ordered consumer is offered a skip", () -> {
            for (String group : List.of("blocked", "retrying")) {
                statuses.await(group, GroupStatus.STALLED);
                requireText("groups describe " + group, 0, "--to-offset 6");
                // Starts a new long poll, which outlasts the client's pause after a client-side reset.
                broker.admin().send(group, 0, Map.of(), new byte[1]);
                tools.shell("tidemark offsets reset -g " + group + " -t " + group + " --to-offset 6 --execute", 0);
            }
        });
        report.check("mixed subscriptions are STALLED, also in a topic without any offset", () -> {
            requireCause("mixed", "mixed-subscriptions", List.of("bills", "blocked"), "Only some of the group's");
            requireText("groups list", 0, "STALLED (mixed-subscriptions)");
        });
        report.check("a dropped topic is named, with the command that removes its rows", () -> {
            String delete = "offsets delete --group dropping --topic blocked --all-brokers";
            requireCause("dropping", "unsubscribed", List.of("blocked"), delete);
            requireText("groups list", 0, "but no longer subscribes to blocked");
            tools.shell("tidemark " + delete + " --execute", 0);
            statuses.await("no cause", "dropping", group -> group.causes() == null);
        });
        report.check("a reset waits for a blocked listener, and no further skip is offered", () -> {
            statuses.await(
                    "a stall at 6",
                    "blocked",
                    group -> group.status() == GroupStatus.STALLED && Objects.equals(group.lag(), MESSAGES + 1 - 6));
            requireCause("blocked", "reset-waiting", List.of("blocked"), "A reset is waiting");
        });
        report.check("a consumer with a full cache follows its reset, or the reset waits", () -> {
            statuses.await(
                    "a stall or no lag",
                    "retrying",
                    group -> group.status() == GroupStatus.STALLED || Objects.equals(group.lag(), 0L));
            requireNoSkip(requireText("groups describe retrying", 0, "retrying is"));
        });
        unblocked.complete(true);
        report.check(
                "the reset stops waiting when the listener returns",
                () -> statuses.await("no cause", "blocked", group -> group.causes() == null));
        report.check(
                "queues that an allocation leaves out are STALLED",
                () -> requireCause("partial", "never-read", List.of("bills"), "partial is STALLED"));
        for (String group : List.of("healthy", "dropping")) {
            Set<GroupStatus> seen = statuses.seen(group);
            report.require(
                    group + " was only OK or IDLE: " + seen,
                    !seen.isEmpty() && Set.of(GroupStatus.OK, GroupStatus.IDLE).containsAll(seen));
        }
    }

    private void startGroups() throws IOException, MQClientException {
        broker.admin().createTopic("bills", 4);
        stage.nameServer().awaitMaster("bills", broker);
        startOrdered("blocked");
        startOrdered("retrying");
        stage.<AutoCloseable>own(() -> unblocked.complete(true));
        // The first client id gets the only queue of "blocked", and does not subscribe to it.
        consumer("mixed", "bills").start();
        consumer("mixed", "blocked").start();
        consumer("healthy", "bills").start();
        consumer("healthy", "bills").start();
        consumer("dropping", "bills").start();
        broker.admin().commit("blocked", "dropping", 0, 0);
        DefaultMQPushConsumer partial = consumer("partial", "bills");
        AllocateMessageQueueByConfig firstQueue = new AllocateMessageQueueByConfig();
        firstQueue.setMessageQueueList(List.of(new MessageQueue("bills", broker.name(), 0)));
        partial.setAllocateMessageQueueStrategy(firstQueue);
        partial.start();
        fill("blocked", 1);
        fill("retrying", 1);
        fill("bills", 4);
    }

    /** Starts a consumer of the topic that has its group's name. It either blocks in one message or retries it. */
    private void startOrdered(String group) throws IOException, MQClientException {
        broker.admin().createTopic(group, 1);
        stage.nameServer().awaitMaster(group, broker);
        boolean blocks = group.equals("blocked");
        DefaultMQPushConsumer consumer = consumer(group, group);
        broker.admin().commit(group, group, 0, 0);
        consumer.setPullThresholdForQueue(blocks ? 1_000 : 1);
        consumer.registerMessageListener((MessageListenerOrderly)
                (messages, context) -> messages.get(0).getQueueOffset() != POISON || (blocks && unblocked.join())
                        ? ConsumeOrderlyStatus.SUCCESS
                        : ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT);
        consumer.start();
    }

    private DefaultMQPushConsumer consumer(String group, String topic) throws IOException, MQClientException {
        broker.admin().createGroup(group);
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        consumer.setNamesrvAddr(stage.nameServer().address());
        consumer.setClientIP(Installation.HOST);
        consumer.setInstanceName(group + consumers++);
        consumer.setMqClientApiTimeout(20_000);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
        stage.<AutoCloseable>own(consumer::shutdown);
        return consumer;
    }

    private void recreateTopic() throws IOException, InterruptedException {
        createWithOffsets("recreated", Map.of(0, 7L));
        tools.shell("tidemark bookmarks create old -g recreated --execute", 0);
        // The history records a set at once, but a commit only with the next minute's sample.
        tools.shell(
                "tidemark offsets set -g recreated -t recreated -b " + broker.name()
                        + " --queue 0 --offset 8 --execute",
                0);
        Instant before = Instant.now();
        tools.shell("tidemark offsets reset -g recreated -t recreated --as-of " + before, 0);
        broker.admin().deleteTopic("recreated");
        createWithOffsets("recreated", Map.of(0, 2L));
        for (String target : List.of("--as-of " + before, "--to-bookmark old")) {
            requireText("offsets reset -g recreated -t recreated --execute " + target, 1, "recreated was deleted");
        }
        requireText("bookmarks list old", 0, "recreated was deleted");
    }

    private void shrinkTopic() throws IOException, InterruptedException {
        createWithOffsets("shrunk", Map.of(0, MESSAGES, 1, 3L));
        broker.admin().createTopic("shrunk", 1);
        requireCause("shrunk", "removed-queue", List.of("shrunk"), "7 unread messages in removed queues");
        requireText("groups list -o csv", 0, ",removed-queue,7");
    }

    /** Creates a topic with messages, and a group of the same name. */
    private void createWithOffsets(String name, Map<Integer, Long> offsets) throws IOException {
        broker.admin().createTopic(name, offsets.size());
        broker.admin().createGroup(name);
        fill(name, offsets.size());
        for (Map.Entry<Integer, Long> queue : offsets.entrySet()) {
            broker.admin().commit(name, name, queue.getKey(), queue.getValue());
        }
        stage.tidemark().awaitOffsets(broker, name, name, offsets);
    }

    private void fill(String topic, int queues) throws IOException {
        for (int queueId = 0; queueId < queues; queueId++) {
            for (int i = 0; i < MESSAGES; i++) {
                broker.admin().send(topic, queueId, Map.of(), new byte[1]);
            }
        }
    }

    private void requireCause(String group, String cause, List<String> topics, String note)
            throws IOException, InterruptedException {
        statuses.await(cause, group, summary -> Map.of(cause, topics).equals(summary.causes()));
        requireNoSkip(requireText("groups describe " + group, 0, note));
    }

    private static void requireNoSkip(String printed) {
        requireEqual("a skip in " + printed, printed.contains("--to-offset"), false);
    }

    private String requireText(String arguments, int exitCode, String text) throws IOException, InterruptedException {
        String printed =
                tools.shell("tidemark " + arguments + " 2>&1", exitCode).out();
        requireEqual("'" + text + "' in " + printed, printed.contains(text), true);
        return printed;
    }
}
