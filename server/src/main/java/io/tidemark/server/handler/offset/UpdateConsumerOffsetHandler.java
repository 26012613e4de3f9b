package io.tidemark.server.handler.offset;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.UpdateConsumerOffsetRequestHeader;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.WireNames;
import java.util.List;

/**
 * Handles RocketMQ's request 15, which commits one offset. RocketMQ's clients send it for every queue every 5 s as a
 * oneway request; they can also send it synchronously.
 */
public final class UpdateConsumerOffsetHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;

    public UpdateConsumerOffsetHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        UpdateConsumerOffsetRequestHeader header = UpdateConsumerOffsetRequestHeader.from(request.extFields());
        OffsetCommit commit = new OffsetCommit(List.of(position(header)));
        if (!exchange.rejectBeyondQuota(commit)) {
            store.commit(commit, CommitResponder.of(request, exchange));
        }
    }

    private Position position(UpdateConsumerOffsetRequestHeader header) {
        try {
            PositionKey key = PositionKey.of(
                    brokers.resolve(header.brokerName()), header.topic(), header.consumerGroup(), header.queueId());
            return new Position(key, header.commitOffset());
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(e);
        }
    }
}
