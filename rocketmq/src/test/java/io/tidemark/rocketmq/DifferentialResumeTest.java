package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.TwinGroups.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.cluster.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Where a group resumes if the broker's offset differs from Tidemark's, on real brokers and beside a stock group. */
@Tag("slow")
@ExtendWith(Deployment.Shared.class)
class DifferentialResumeTest {

    private final Deployment deployment;
    private final RocketMqCluster rocketMq;

    DifferentialResumeTest(Deployment deployment) {
        this.deployment = deployment;
        this.rocketMq = deployment.rocketMq();
    }

    @ParameterizedTest
    @CsvSource({"V4, false", "V4, true", "V5, false", "V5, true"})
    void stoppedGroupFollowsResetsOnTheBroker(RocketMqVersion version, boolean restart) throws Exception {
        try (TwinGroups groups = new TwinGroups(deployment, "stopped-" + version + "-" + restart)) {
            BrokerProcess broker = rocketMq.broker(version);
            List<MessageQueue> queues =
                    List.of(groups.addQueue(broker), groups.addQueue(broker), groups.addQueue(broker));
            List<Integer> resets = List.of(0, 15, 25);
            List<List<String>> sent = new ArrayList<>();
            for (MessageQueue queue : queues) {
                sent.add(new ArrayList<>(groups.send(queue, 20)));
            }
            TwinGroups.awaitClockBeyondTolerance();
            groups.consumeAll();

            List<String> expected = new ArrayList<>(groups.stock().consumed().all());
            for (int i = 0; i < queues.size(); i++) {
                sent.get(i).addAll(groups.send(queues.get(i), 10));
                expected.addAll(sent.get(i).subList(resets.get(i), 30));
                for (PushGroup group : groups.both()) {
                    rocketMq.resetStopped(version, group.name(), queues.get(i), resets.get(i));
                }
            }
            if (restart) {
                broker.restart();
            }

            groups.start("a");
            awaitEachConsumed(groups, expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void runningGroupFollowsAResetOnTheBroker(RocketMqVersion version) throws Exception {
        try (TwinGroups groups = new TwinGroups(deployment, "running-" + version)) {
            MessageQueue queue = groups.addQueue(rocketMq.broker(version));
            List<String> expected = new ArrayList<>(groups.send(queue, 20));
            groups.start("a");
            groups.awaitAllConsumed();
            groups.both().forEach(PushGroup::persist);

            for (PushGroup group : groups.both()) {
                rocketMq.resetRunningToStart(group.name(), queue.getTopic());
            }
            expected.addAll(List.copyOf(expected));
            awaitEachConsumed(groups, expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void groupResumesAtTidemarksOffsetAfterTheBrokerFellBackToAStaleCopy(RocketMqVersion version) throws Exception {
        try (TwinGroups groups = new TwinGroups(deployment, "stale-" + version)) {
            BrokerProcess broker = rocketMq.broker(version);
            MessageQueue queue = groups.addQueue(broker);
            List<String> sent = new ArrayList<>(groups.send(queue, 20));
            groups.consumeAll();
            String stale = broker.awaitSavedOffsets("stale-" + version + "-stock\":\\{\\s*0:20\\b");
            sent.addAll(groups.send(queue, 20));
            groups.consumeAll();

            broker.crashAndRestartWith(stale);
            sent.addAll(groups.send(queue, 1));
            groups.consumeAll();

            assertThat(groups.stock().consumed().count()).isEqualTo(61);
            assertThat(groups.tidemark().consumed().all()).containsExactlyInAnyOrderElementsOf(sent);
        }
    }

    @Test
    void groupKeepsTheProgressThatItMadeDuringAnOutage() throws Exception {
        try (TwinGroups groups = new TwinGroups(deployment, "outage")) {
            MessageQueue queue = groups.addQueue();
            groups.send(queue, 30);
            TwinGroups.awaitClockBeyondTolerance();
            groups.consumeAll();

            deployment.nodes().nodes().forEach(ClusterNode::kill);
            try {
                groups.send(queue, 50);
                groups.consumeAll();
            } finally {
                deployment.nodes().nodes().forEach(ClusterNode::start);
            }
            deployment.nodes().awaitAllFollow();
            assertThat(groups.stored(queue)).contains(30L);

            groups.send(queue, 1);
            groups.consumeAll();
            groups.assertEachConsumedOnce();
            assertThat(groups.stored(queue)).contains(81L);
        }
    }

    private static void awaitEachConsumed(TwinGroups groups, List<String> expected) {
        for (PushGroup group : groups.both()) {
            await(group.name() + " follows the reset").untilAsserted(() -> {
                groups.rebalance();
                assertThat(group.consumed().all()).containsExactlyInAnyOrderElementsOf(expected);
            });
        }
    }
}
