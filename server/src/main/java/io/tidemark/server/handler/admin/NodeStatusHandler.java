package io.tidemark.server.handler.admin;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreStatus;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;

/** Handles {@code NODE_STATUS}: the node's view of itself and its cluster, from cached values. Needs no leader. */
public final class NodeStatusHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final String clientAddress;

    /**
     * Creates the handler.
     *
     * @param clientAddress the host:port advertised to clients
     */
    public NodeStatusHandler(OffsetStore store, BrokerNames brokers, String clientAddress) {
        this.store = store;
        this.brokers = brokers;
        this.clientAddress = clientAddress;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        exchange.succeed(
                ExtFields.of(FieldName.VERSION, BuildVersion.CURRENT),
                body(store.status()).encode());
    }

    private NodeStatusBody body(StoreStatus status) {
        return new NodeStatusBody(
                status.nodeId(),
                status.role().name(),
                clientAddress,
                status.term(),
                status.table().index(),
                "%016x".formatted(status.table().hash()),
                status.clusterId(),
                brokers.told(""),
                status.leaderId(),
                status.leaderClientAddress(),
                status.table().positions(),
                status.members().stream()
                        .map(member -> new NodeStatusBody.Member(
                                member.nodeId(), member.raftAddress(), member.clientAddress(), member.voter()))
                        .toList(),
                status.troubles());
    }
}
