package io.tidemark.server.handler.offset;

import io.tidemark.core.offset.Author;
import io.tidemark.core.offset.ChangeKind;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BatchRows;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.ObservingBrokers;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.WriteResponder;

/** Handles {@code COMMIT_OFFSETS}: commits positions of any groups and brokers atomically, in one log entry. */
public final class CommitOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final ObservingBrokers observers;

    public CommitOffsetsHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
        this.observers = new ObservingBrokers(store, brokers);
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
            store.commit(commit, new CommitResponder(exchange));
        }
    }

    /** Proposes an operator's commit in an entry of its own, so that history can attribute and undo it. */
    private void set(OffsetCommit commit, AuthorHeader header, RequestExchange exchange) {
        Author author = Authors.of(header.imported() ? ChangeKind.IMPORT : ChangeKind.SET, header, exchange);
        if (!observers.reject(
                        commit.positions().stream()
                                .map(position -> position.key().row()),
                        exchange)
                && !exchange.rejectBeyondQuota(commit)) {
            store.change(TableChange.set(commit.positions()).by(author), new WriteResponder(exchange));
        }
    }
}
