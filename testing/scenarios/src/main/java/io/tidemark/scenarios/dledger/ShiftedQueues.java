package io.tidemark.scenarios.dledger;

import io.tidemark.scenarios.replicated.QueueOffsets;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * A DLedger member whose queues lack entries becomes leader, while the group has a backlog. The entries are removed from its
 * files, as if it had crashed before it got the plug-in.
 */
public record ShiftedQueues() implements Scenario {
    /** The number of entries that each queue loses. All of them are of consumed messages. */
    private static final int SHIFT = 20;

    private static final int ENTRY_BYTES = 20;

    @Override
    public String name() {
        return "dledger-shifted";
    }

    @Override
    public String description() {
        return "DLedger: the new leader's queues lack entries, and are shifted against the old leader's offsets";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = new Replication.DLedger(Distribution.V5_3);
        replication.startStage(stage);
        stage.allow("other-log");
        Side side = stage.side(BrokerKind.PLUGIN);
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker old = replicas.awaitMaster();
        Traffic traffic = replicas.traffic(old);
        consumeThenLeaveBacklog(side, traffic, old);

        List<Broker> followers = replicas.others(old);
        Map<Integer, Long> ends = old.admin().ends(side.topic(), Traffic.QUEUES);
        for (Broker follower : followers) {
            // A damaged member takes nothing from Tidemark.
            ReplicaSet.awaitOffsetSync(follower, Replication.Controller.SYNC_INTERVAL);
            follower.process()
                    .await(
                            follower + " has the queue ends " + ends,
                            () -> follower.admin()
                                    .ends(side.topic(), Traffic.QUEUES)
                                    .equals(ends));
        }
        replicas.kill();
        for (Broker follower : followers) {
            removeFirstEntries(follower, side.topic());
            follower.launch();
        }
        followers.forEach(Broker::awaitStarted);
        Broker leader = replicas.awaitMaster();
        Map<Integer, Long> shifted = leader.admin().ends(side.topic(), Traffic.QUEUES);
        stage.report()
                .require(
                        "the new leader's queues end at %s instead of %s".formatted(shifted.values(), ends.values()),
                        QueueOffsets.lead(ends, shifted, SHIFT));

        // The producer has the old leader's address until it next polls the name server.
        leader.process()
                .await(
                        "the producer reaches the new leader",
                        () -> !traffic.producer().send(1).isEmpty());
        // The consumer commits the offsets stored in the messages, which the queues must reach again.
        long lost = Collections.max(ends.values()) - Collections.min(shifted.values());
        traffic.producer().send((int) (lost + SHIFT) * Traffic.QUEUES);
        traffic.consumer().start();
        Tally tally = side.finish(traffic, leader);
        stage.report()
                .require(
                        "%d messages consumed, %d skipped and %d twice"
                                .formatted(tally.consumed(), tally.skipped(), tally.duplicates()),
                        tally.skipped() == 0 && tally.duplicates() == 0);
    }

    private static void consumeThenLeaveBacklog(Side side, Traffic traffic, Broker leader) throws Exception {
        traffic.consumer().start();
        traffic.producer().send(2 * SHIFT * Traffic.QUEUES);
        side.stage().tidemark().awaitOffsets(leader, side.topic(), side.group(), traffic.awaitCaughtUp(leader));
        traffic.consumer().kill();
        traffic.producer().send(2 * SHIFT * Traffic.QUEUES);
    }

    private static void removeFirstEntries(Broker member, String topic) throws IOException {
        int bytes = SHIFT * ENTRY_BYTES;
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            Path file = member.store().resolve("consumequeue/%s/%d/%020d".formatted(topic, queueId, 0));
            byte[] entries = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOfRange(entries, bytes, entries.length + bytes));
        }
    }
}
