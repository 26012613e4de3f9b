package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.StoreStatus;
import io.tidemark.server.request.RequestExchange;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Presents the cluster as a RocketMQ broker: the leader is the master (id 0), and the other voters are its slaves.
 * Every node accepts every request, so a client that knows an outdated leader, or none, is still served.
 */
final class BrokerAddresses {

    /** RocketMQ's default {@code brokerClusterName}. */
    static final String CLUSTER = "DefaultCluster";

    private static final int MASTER = 0;

    private BrokerAddresses() {}

    /** Returns the voters' client addresses by broker id, omitting voters that have not reported one. May be empty. */
    static SortedMap<Integer, String> of(StoreStatus status) {
        SortedMap<Integer, String> addresses = new TreeMap<>();
        if (!status.leaderClientAddress().isEmpty()) {
            addresses.put(MASTER, status.leaderClientAddress());
        }
        int id = MASTER;
        for (StoreStatus.Member member : status.members()) {
            boolean leads = member.nodeId().equals(status.leaderId());
            if (member.voter() && !leads && !member.clientAddress().isEmpty()) {
                id++;
                addresses.put(id, member.clientAddress());
            }
        }
        return addresses;
    }

    /** Rejects a request when no address is known, because RocketMQ's tools cannot handle a broker without one. */
    static void reject(RequestExchange exchange) {
        exchange.fail(ErrorKind.UNAVAILABLE, "the node knows no member addresses yet; try again or use another node");
    }

    /** Writes what RocketMQ calls {@code BrokerData}. */
    static void write(RocketMqJson json, String name, SortedMap<Integer, String> addresses) {
        json.beginObject().name("brokerAddrs").beginObject();
        addresses.forEach((id, address) -> json.name(Integer.toString(id)).value(address));
        json.endObject().name("brokerName").value(name);
        json.name("cluster").value(CLUSTER);
        json.name("enableActingMaster").value(false).endObject();
    }
}
