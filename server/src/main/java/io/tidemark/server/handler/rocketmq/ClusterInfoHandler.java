package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import java.util.List;
import java.util.SortedMap;

/**
 * Handles request 106, a name server's list of brokers. Lists only the default broker: tools send their changes to it,
 * and those changes cover all brokers. Uses cached values and needs no leader.
 */
public final class ClusterInfoHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final int bodyBytesMax;

    public ClusterInfoHandler(OffsetStore store, BrokerNames brokers, int bodyBytesMax) {
        this.store = store;
        this.brokers = brokers;
        this.bodyBytesMax = bodyBytesMax;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        SortedMap<Integer, String> addresses = BrokerAddresses.of(store.status());
        if (addresses.isEmpty()) {
            BrokerAddresses.reject(exchange);
            return;
        }
        String name = brokers.told("");
        RocketMqJson json = new RocketMqJson(bodyBytesMax).beginObject();
        json.name("brokerAddrTable").beginObject().name(name);
        BrokerAddresses.write(json, name, addresses);
        json.endObject().name("clusterAddrTable").beginObject();
        json.name(BrokerAddresses.CLUSTER).values(List.of(name));
        exchange.succeed(ExtFields.EMPTY, json.endObject().endObject().toBytes());
    }
}
