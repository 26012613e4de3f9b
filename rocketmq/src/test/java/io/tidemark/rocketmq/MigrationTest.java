package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageQueue;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Moves running groups to the plug-in on each release of RocketMQ's client, beside groups that stay with the broker. */
@Tag("slow")
@ExtendWith(Deployment.Shared.class)
class MigrationTest {

    private static final int EARLIER = 5;
    private static final int BACKLOG = 20;

    private record Group(String topic, ConsumerKind kind, boolean moves) {

        String name() {
            return kind.group(topic, moves);
        }

        String onBroker() {
            return kind.qualified(name());
        }

        boolean waits() {
            return moves && kind.waits();
        }

        List<MessageQueue> queues() {
            MessageQueue main = queue(kind.qualified(topic));
            return kind == ConsumerKind.PUSH || kind == ConsumerKind.NAMESPACE_OMITTED
                    ? List.of(main, queue(MixAll.getRetryTopic(onBroker())))
                    : List.of(main);
        }

        List<String> consumed(JavaProcess application) {
            String prefix = name() + " ";
            return application.printed().stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .toList();
        }
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Deployment deployment;
    private final RocketMqCluster rocketMq;
    private final List<Group> groups = new ArrayList<>();

    /** The bodies that each queue has received since the groups stopped. */
    private final Map<MessageQueue, List<String>> backlog = new HashMap<>();

    MigrationTest(Deployment deployment) {
        this.deployment = deployment;
        this.rocketMq = deployment.rocketMq();
    }

    @ParameterizedTest
    @EnumSource
    void movedGroupReceivesItsBacklogOrWaits(ClientRelease client) throws Exception {
        String topic = "migration-" + client;
        for (ConsumerKind kind : client.kinds()) {
            groups.add(new Group(topic, kind, false));
            groups.add(new Group(topic, kind, true));
        }
        List<MessageQueue> queues = groups.stream()
                .flatMap(group -> group.queues().stream())
                .distinct()
                .toList();
        for (MessageQueue queue : queues) {
            rocketMq.createTopic(queue.getTopic(), 1);
            rocketMq.send(queue, EARLIER);
        }
        try (JavaProcess before = start(client, topic, false)) {
            for (Group group : groups) {
                for (MessageQueue queue : group.queues()) {
                    before.await(
                            group + " commits to the broker",
                            () -> rocketMq.brokerOffset(group.onBroker(), queue) == EARLIER);
                }
            }
            stop(before);
        }
        for (MessageQueue queue : queues) {
            backlog.put(queue, rocketMq.send(queue, BACKLOG));
        }
        try (JavaProcess after = start(client, topic, true)) {
            for (Group group : groups) {
                for (MessageQueue queue : group.queues()) {
                    after.await(
                            group + " reaches the end or reports why it waits", () -> isSettled(after, group, queue));
                }
            }
            stop(after);
            assertNothingIsSkippedOrRepeated(after);
        }
    }

    private boolean isSettled(JavaProcess application, Group group, MessageQueue queue) throws Exception {
        if (group.waits()) {
            String subject = "group=" + group.kind().storeGroup(group.topic()) + " " + queue;
            String cause = group.kind().isHidden() ? "cannot identify" : "not supported";
            // The second report shows that the consumer has retried.
            return application.printed().stream()
                            .filter(line -> line.contains(subject) && line.contains(cause))
                            .count()
                    >= 2;
        }
        return rocketMq.brokerOffset(group.onBroker(), queue) == EARLIER + BACKLOG;
    }

    private void assertNothingIsSkippedOrRepeated(JavaProcess application) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        for (Group group : groups) {
            List<String> expected = new ArrayList<>();
            for (MessageQueue queue : group.queues()) {
                if (group.waits()) {
                    softly.assertThat(rocketMq.brokerOffset(group.onBroker(), queue))
                            .as(group.name())
                            .isEqualTo(EARLIER);
                } else {
                    expected.addAll(backlog.get(queue));
                }
                if (group.moves()) {
                    PositionKey key = PositionKey.of(
                            RocketMqCluster.BROKER,
                            queue.getTopic(),
                            group.kind().storeGroup(group.topic()),
                            0);
                    softly.assertThat(deployment.client().fetch(key).offset())
                            .as("%s", key)
                            .isEqualTo(group.waits() ? Optional.empty() : Optional.of((long) EARLIER + BACKLOG));
                }
            }
            softly.assertThat(group.consumed(application))
                    .as(group.name())
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
        softly.assertAll();
    }

    private JavaProcess start(ClientRelease client, String topic, boolean migrated) throws IOException {
        String servers = deployment.nodes().nodes().stream()
                .map(node -> node.address().toString())
                .collect(Collectors.joining(","));
        List<String> arguments =
                new ArrayList<>(List.of(rocketMq.nameServerAddress(), topic, servers, String.valueOf(migrated)));
        client.kinds().forEach(kind -> arguments.add(kind.name()));
        return client.start(directory.resolve(migrated ? "after" : "before"), ConsumerApplication.class, arguments);
    }

    private static void stop(JavaProcess application) throws IOException, InterruptedException {
        try (OutputStream input = application.process().getOutputStream()) {
            input.write('\n');
        }
        assertThat(application.awaitExit()).isZero();
    }

    private static MessageQueue queue(String topic) {
        return new MessageQueue(topic, RocketMqCluster.BROKER, 0);
    }
}
