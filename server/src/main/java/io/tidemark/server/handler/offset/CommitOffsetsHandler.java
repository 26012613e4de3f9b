package io.tidemark.server.handler.offset;

import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.guard.OperatorChange;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BatchRows;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.WriteResponder;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;

/** Handles {@code COMMIT_OFFSETS}: commits positions of any groups and brokers atomically, in one log entry. */
public final class CommitOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final ChangeGuard guard;

    public CommitOffsetsHandler(OffsetStore store, BrokerNames brokers, ChangeGuard guard) {
        this.store = store;
        this.brokers = brokers;
        this.guard = guard;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        if (BatchBounds.rejectTooLarge(request, exchange)) {
            return;
        }
        CommitOffsetsBody body = CommitOffsetsBody.decode(request.body());
        OffsetCommit commit = new OffsetCommit(new BatchRows(body.positions(), brokers).positions(body));
        if (request.extFields().flag(FieldName.BY_OPERATOR)) {
            set(commit, AuthorHeader.from(request.extFields()), exchange);
        } else if (!exchange.rejectBeyondQuota(commit)) {
            store.commit(commit, CommitResponder.of(request, exchange));
        }
    }

    /**
     * Proposes an operator's commit in an entry of its own, so that history can attribute and undo it. It holds its positions, because a
     * running consumer would overwrite them, and no node knows all running consumers.
     */
    private void set(OffsetCommit commit, AuthorHeader header, RequestExchange exchange) {
        Author author = Authors.of(header.imported() ? ChangeKind.IMPORT : ChangeKind.SET, header, exchange);
        if (!exchange.rejectBeyondQuota(commit)) {
            guard.admit(
                    new OperatorChange(author.kind(), header.terms(), 0, Target.of(commit.positions())),
                    exchange,
                    () -> store.change(TableChange.reset(commit.positions()).by(author), new WriteResponder(exchange)));
        }
    }
}
