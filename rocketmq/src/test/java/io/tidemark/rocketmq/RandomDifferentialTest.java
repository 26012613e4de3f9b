package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.TestSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Operations in random order on a stock group and a Tidemark group, each with unconsumed messages in the queues. Both groups
 * must consume every message, and the Tidemark group must never be rewound past a checkpoint.
 * Replay the operations with {@code -Dtidemark.test.seed=N}.
 */
@Tag("slow")
@ExtendWith(Deployment.Shared.class)
class RandomDifferentialTest {

    /** How often each operation occurs. */
    private static final int ROUNDS = 3;

    private enum Operation {
        SCALE_OUT,
        SCALE_IN,
        RESTART,
        ADD_QUEUE,
        PERSIST,
        CHECKPOINT,
        KILL_LEADER
    }

    private final long seed = TestSeed.next(RandomDifferentialTest.class);
    private final Random random = new Random(seed);
    private final List<String> running = new ArrayList<>();
    private final List<String> stopped = new ArrayList<>(List.of("a", "b", "c", "d", "e"));

    /** The Tidemark group's deliveries up to the last checkpoint, with duplicates. */
    private List<String> committed = List.of();

    private final Deployment deployment;
    private final TwinGroups groups;

    RandomDifferentialTest(Deployment deployment) {
        this.deployment = deployment;
        this.groups = new TwinGroups(deployment, "random");
    }

    @Test
    void tidemarkGroupConsumesEverythingThatTheStockGroupConsumes() throws Exception {
        List<Operation> operations = new ArrayList<>();
        Collections.nCopies(ROUNDS, List.of(Operation.values())).forEach(operations::addAll);
        Collections.shuffle(operations, random);

        try (groups) {
            groups.addQueue();
            groups.addQueue();
            scaleOut();
            for (Operation operation : operations) {
                sendToEveryQueue();
                apply(operation);
            }
            deployment.nodes().start();
            if (running.isEmpty()) {
                scaleOut();
            }
            sendToEveryQueue();
            checkpoint();
        } finally {
            deployment.nodes().start();
        }
    }

    private void apply(Operation operation) throws Exception {
        switch (operation) {
            case SCALE_OUT -> scaleOut();
            case SCALE_IN -> scaleIn();
            case RESTART -> {
                int count = running.size();
                while (!running.isEmpty()) {
                    scaleIn();
                }
                sendToEveryQueue();
                while (running.size() < count) {
                    scaleOut();
                }
            }
            case ADD_QUEUE -> {
                groups.send(groups.addQueue(), 1 + random.nextInt(20));
                groups.rebalance();
            }
            case PERSIST -> groups.both().forEach(PushGroup::persist);
            case CHECKPOINT -> {
                if (!running.isEmpty()) {
                    checkpoint();
                }
            }
            case KILL_LEADER -> {
                // The next operation runs during the election.
                deployment.nodes().start();
                deployment.nodes().killLeader();
            }
        }
    }

    /**
     * Waits until everything is consumed and committed, and asserts that no message from before the previous checkpoint was
     * delivered again. Between checkpoints, a queue that changes owner may cause duplicates with either store.
     */
    private void checkpoint() throws Exception {
        groups.awaitAllConsumed();
        PushGroup group = groups.tidemark();
        for (MessageQueue queue : groups.queues()) {
            long end = deployment.rocketMq().end(queue);
            TwinGroups.await("Tidemark and the broker have the end of " + queue).untilAsserted(() -> {
                assertThat(group.ownersOffsets(queue)).containsExactly(end);
                group.persist();
                assertThat(groups.stored(queue)).contains(end);
                assertThat(deployment.rocketMq().brokerOffset(group.name(), queue))
                        .isEqualTo(end);
            });
        }
        List<String> delivered = group.consumed().all();
        assertThat(delivered.subList(committed.size(), delivered.size()))
                .as("deliveries since the previous checkpoint")
                .noneMatch(committed::contains);
        committed = delivered;
    }

    private void scaleOut() throws Exception {
        String member = stopped.remove(random.nextInt(stopped.size()));
        running.add(member);
        groups.start(member);
    }

    private void scaleIn() {
        if (!running.isEmpty()) {
            String member = running.remove(random.nextInt(running.size()));
            stopped.add(member);
            groups.stop(member);
        }
    }

    private void sendToEveryQueue() throws Exception {
        for (MessageQueue queue : groups.queues()) {
            groups.send(queue, 1 + random.nextInt(10));
        }
    }
}
