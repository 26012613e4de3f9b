package io.tidemark.server.handler.offset;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BatchRows;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;

/** Handles {@code COMMIT_OFFSETS}: commits positions of any groups and brokers atomically, in one log entry. */
public final class CommitOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;

    public CommitOffsetsHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        if (BatchBounds.refuseTooLarge(request, exchange)) {
            return;
        }
        CommitOffsetsBody body = CommitOffsetsBody.decode(request.body());
        OffsetCommit commit = new OffsetCommit(new BatchRows(body.positions(), brokers).positions(body));
        if (!exchange.refuseBeyondQuota(commit)) {
            store.commit(commit, new CommitResponder(exchange));
        }
    }
}
