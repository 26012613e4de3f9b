package io.tidemark.scenarios.soak;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Side;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.exception.MQClientException;

/** A master and its slave, with the tenants that currently use them. Owned by one thread. */
final class BusyPair {

    private static final int TENANTS = 4;

    private final Side side;
    private final List<Broker> members;
    private final Deque<Tenant> tenants = new ArrayDeque<>();
    private final AtomicLong received = new AtomicLong();
    private int topics;

    BusyPair(Side side, Replication replication) throws IOException {
        this.side = side;
        List<Broker> installed = replication.installMembers(side);
        for (Broker member : installed) {
            member.set("timerWheelEnable", true); // a topic's deletion needs it
            member.set("timerFlushIntervalMs", 30_000); // each flush compares the whole wheel, although it is empty
        }
        ReplicaSet replicas = new ReplicaSet(side, replication, installed);
        Broker master = replicas.awaitMaster();
        members = List.of(master, replicas.others(master).get(0));
    }

    /** Returns the master and the slave, in that order. */
    List<Broker> members() {
        return members;
    }

    void replaceOldestTenant() throws IOException, MQClientException {
        tenants.add(
                new Tenant(side.name() + "-" + topics++, members, side.stage().nameServer(), received));
        if (tenants.size() > TENANTS) {
            tenants.remove().delete();
        }
    }

    void sendAndPull() throws IOException {
        for (Tenant tenant : tenants) {
            tenant.sendAndPull();
        }
    }

    void requireTraffic() {
        side.stage()
                .report()
                .require(
                        "%s: the consumers of %d topics have received %s messages"
                                .formatted(side.name(), topics, received),
                        received.get() > topics);
    }

    /** Returns the footprints of "master" and "slave". */
    Map<String, Footprint> footprints() throws IOException {
        Map<String, Footprint> byRole = new LinkedHashMap<>();
        for (Broker member : members) {
            byRole.put(
                    member.equals(members.get(0)) ? "master" : "slave",
                    Footprint.of(member.process().process().pid(), member.store()));
        }
        return byRole;
    }
}
