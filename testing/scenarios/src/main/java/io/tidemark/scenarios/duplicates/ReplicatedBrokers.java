package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.rocketmq.client.exception.MQClientException;

/** A master and its slave. A controller promotes the slave; without one, the consumer reads from the slave. */
final class ReplicatedBrokers implements Deployment {

    private final boolean hasController;
    private final ReplicaSet replicas;
    private final Traffic traffic;
    private final Fault fault;
    private Broker master;

    ReplicatedBrokers(Side side, Replication replication, List<Broker> members, Protocol protocol, Fault fault)
            throws IOException, MQClientException {
        this.fault = fault;
        hasController = replication instanceof Replication.Controller;
        replicas = new ReplicaSet(side, replication, members);
        master = replicas.awaitMaster();
        traffic = replicas.traffic(master, protocol);
    }

    @Override
    public Traffic traffic() {
        return traffic;
    }

    @Override
    public Fault fault() {
        return fault;
    }

    @Override
    public Broker repair() throws IOException {
        fault.prepare(master, slave());
        replicas.startKilledMembers();
        master = replicas.awaitMaster();
        replicas.awaitReplicated(master);
        return master;
    }

    @Override
    public Duration cycle() {
        return hasController ? Replication.Controller.SYNC_INTERVAL : Replication.MasterAndSlave.SYNC_INTERVAL;
    }

    @Override
    public Instant awaitSave() {
        ReplicaSet.awaitOffsetSync(slave(), cycle());
        return Instant.now();
    }

    @Override
    public Broker recover() {
        if (hasController) {
            master = replicas.awaitMasterAmong(replicas.others(master));
            return master;
        }
        return slave();
    }

    @Override
    public void kill() {
        replicas.kill();
    }

    private Broker slave() {
        return replicas.others(master).get(0);
    }
}
