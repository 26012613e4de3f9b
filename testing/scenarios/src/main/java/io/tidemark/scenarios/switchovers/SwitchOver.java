package io.tidemark.scenarios.switchovers;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * Kills an elected master together with the consumer, and lets RocketMQ elect another member.
 *
 * @param syncInterval the time between two copies of the master's offsets to a stock slave, which copies those of
 *     the groups and of the delay levels together
 */
record SwitchOver(Side side, ReplicaSet replicas, Traffic traffic, Duration syncInterval) {
    /** Returns the name of a switch-over in the results table. */
    static String label(String replication, Distribution release, Workload workload) {
        return (workload == Workload.PLAIN ? "" : "delayed messages, ") + replication + " switch-over, "
                + release.version();
    }

    /** Performs the run's number of switch-overs, and returns the last master. The one before it stays down. */
    Broker repeat(Broker firstMaster) throws IOException, InterruptedException {
        Broker master = firstMaster;
        for (int kill = 0; kill < side.stage().options().kills(); kill++) {
            restartKilledMembers(master);
            awaitKillPhase(master, kill);
            long epochBefore = side.hasPlugin() ? epoch(master) : 0;
            side.kill(traffic, master);
            master = replicas.awaitMaster();
            if (side.hasPlugin()) {
                long epoch = epoch(master);
                side.stage()
                        .report()
                        .require(
                                "the new master holds the claim, whose epoch rose from %d to %d"
                                        .formatted(epochBefore, epoch),
                                epoch > epochBefore);
            }
            traffic.consumer().start();
            traffic.awaitFlow();
        }
        return master;
    }

    /** Starts the members that are down, and waits until they are in sync. */
    void restartKilledMembers(Broker master) throws IOException {
        replicas.startKilledMembers();
        replicas.awaitReplicated(master);
    }

    /** Spreads the kills evenly over the sync cycle of this side's slave. */
    private void awaitKillPhase(Broker master, int kill) throws InterruptedException {
        side.meet();
        ReplicaSet.awaitOffsetSync(replicas.others(master).get(0), syncInterval);
        side.awaitPhase(Instant.now(), syncInterval, kill);
    }

    private long epoch(Broker master) throws IOException {
        return Long.parseLong(
                Objects.requireNonNull(side.stage().tidemark().claim(master).get("epoch")));
    }
}
