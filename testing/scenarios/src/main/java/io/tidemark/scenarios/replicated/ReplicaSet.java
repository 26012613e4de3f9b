package io.tidemark.scenarios.replicated;

import static org.awaitility.Awaitility.await;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** The brokers of one side, which share a broker name and a log. Owned by one thread. */
public final class ReplicaSet {
    private static final String OFFSET_SYNC_LINE = "Update slave consumer offset from master";

    private final Side side;
    private final Replication replication;
    private final List<Broker> members;

    /** Starts the members, and waits until one is master and the others replicate its log. */
    public ReplicaSet(Side side, Replication replication) throws IOException {
        this(side, replication, replication.installMembers(side));
    }

    /** As {@link #ReplicaSet(Side, Replication)}, with members that the caller has installed and configured further. */
    public ReplicaSet(Side side, Replication replication, List<Broker> members) throws IOException {
        this.side = side;
        this.replication = replication;
        this.members = members;
        replication.start(members);
        awaitReplicated(awaitMaster());
    }

    /** Creates the side's topic and group, waits until all members have them, and returns their traffic, not yet started. */
    public Traffic traffic(Broker master) throws IOException, MQClientException {
        return traffic(master, Protocol.PULL);
    }

    /** As {@link #traffic(Broker)}, with another kind of consumer that needs no proxy. */
    public Traffic traffic(Broker master, Protocol protocol) throws IOException, MQClientException {
        Traffic traffic =
                side.traffic(master, protocol, side.stage().nameServer().address());
        awaitConfigCopied(master);
        if (protocol == Protocol.POP) {
            for (Broker slave : others(master)) {
                slave.process()
                        .await(
                                slave + " has the group's mode",
                                () -> slave.admin().hasConsumeMode(side.topic()));
            }
        }
        return traffic;
    }

    /** Waits until all slaves have {@linkplain Broker#awaitConfigOf copied} their master's topics and groups. */
    public void awaitConfigCopied(Broker master) throws IOException {
        for (Broker slave : others(master)) {
            slave.awaitConfigOf(master);
        }
    }

    public List<Broker> others(Broker member) {
        return members.stream().filter(other -> !other.equals(member)).toList();
    }

    /** Waits until the name server lists a running member as master. With the plug-in, it must hold the claim. */
    public Broker awaitMaster() {
        return awaitMasterAmong(members);
    }

    /** As {@link #awaitMaster()}, for a master that is one of the candidates. */
    public Broker awaitMasterAmong(List<Broker> candidates) {
        Broker master = awaitElected(candidates);
        awaitClaim(master);
        return master;
    }

    /** Waits until the name server lists a running candidate as master, whatever the state of its plug-in. */
    public Broker awaitElected(List<Broker> candidates) {
        return await("one of " + candidates + " is master")
                .atMost(ClusterNode.PATIENCE)
                .ignoreExceptions()
                .until(() -> registeredMaster(candidates), Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until a broker is attached and owns the claim. Does nothing on the stock side. */
    public void awaitClaim(Broker master) {
        if (side.hasPlugin()) {
            master.awaitPluginState("ATTACHED");
            Tidemark.awaitValue(
                    "the owner of the claim",
                    () -> side.stage().tidemark().claim(master).get("owner"),
                    master.address());
        }
    }

    /** Waits until all other members are in sync, and have the log that the master has now. */
    public void awaitReplicated(Broker master) throws IOException {
        if (replication.reportsSlaves()) {
            master.process()
                    .await(master + " has its slaves in sync", () -> slavesInSync(master) == members.size() - 1);
        }
        long end = master.admin().logEnd();
        for (Broker slave : others(master)) {
            slave.process()
                    .await(
                            slave + " has the log up to " + end,
                            () -> slave.admin().logEnd() >= end);
            if (side.hasPlugin()) {
                slave.awaitPluginState("SLAVE");
            }
        }
    }

    /** Starts the members that are down, one after the other. */
    public void startKilledMembers() throws IOException {
        for (Broker member : members) {
            if (!member.isRunning()) {
                member.launch();
                member.awaitStarted();
            }
        }
    }

    /** Waits until a slave next copies its master's offsets, which it does once per {@code interval}. */
    public static void awaitOffsetSync(Broker slave, Duration interval) {
        long before = offsetSyncs(slave);
        await(slave + " copies its master's offsets")
                .atMost(ClusterNode.PATIENCE.plus(interval))
                .until(() -> offsetSyncs(slave) > before);
    }

    /** Ends all members, so that they take no CPU time from the other side. */
    public void kill() {
        members.forEach(Broker::kill);
    }

    private Optional<Broker> registeredMaster(List<Broker> candidates) throws IOException {
        String address = side.stage().nameServer().masterAddress(members.get(0).name());
        return candidates.stream()
                .filter(candidate ->
                        candidate.isRunning() && candidate.address().equals(address))
                .findAny();
    }

    private int slavesInSync(Broker master) throws IOException {
        return side.stage()
                .remoting()
                .callForJson(master.address(), RequestCode.GET_BROKER_HA_STATUS, Map.of())
                .path("inSyncSlaveNums")
                .asInt();
    }

    /** Returns how often a broker's current process has copied its master's offsets. */
    public static long offsetSyncs(Broker slave) {
        return slave.log().stream()
                .filter(line -> line.contains(OFFSET_SYNC_LINE))
                .count();
    }
}
