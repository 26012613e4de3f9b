package io.tidemark.server.handler.offset;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.guard.Committers;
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
import io.tidemark.table.Claim;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Handles {@code COMMIT_OFFSETS}: commits positions of any groups and brokers atomically, in one log entry. */
public final class CommitOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final ChangeGuard guard;
    private final Committers committers;

    public CommitOffsetsHandler(OffsetStore store, BrokerNames brokers, ChangeGuard guard, Committers committers) {
        this.store = store;
        this.brokers = brokers;
        this.guard = guard;
        this.committers = committers;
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
            committers.add(exchange, commit.positions());
            store.commit(commit, CommitResponder.of(request, exchange));
        }
    }

    /** Proposes an operator's commit in an entry of its own, so that history can attribute and undo it. */
    private void set(OffsetCommit commit, AuthorHeader header, RequestExchange exchange) {
        Author author = Authors.of(header.imported() ? ChangeKind.IMPORT : ChangeKind.SET, header, exchange);
        if (!exchange.rejectBeyondQuota(commit)) {
            guard.admit(
                    new OperatorChange(author.kind(), header.queueIfAbsent(), Target.of(commit.positions())),
                    exchange,
                    () -> store.change(change(commit.positions()).by(author), new WriteResponder(exchange)));
        }
    }

    /**
     * Returns a reset if a broker with the plug-in has any of the positions. Only a reset moves the broker's consumers,
     * and only a held offset prevails over the broker's own after an overflow. Whether consumers run does not matter,
     * because the node learns of a started consumer seconds late.
     */
    private TableChange change(List<Position> positions) {
        Set<String> claimed = store.claims().stream().map(Claim::broker).collect(Collectors.toSet());
        boolean reachesBroker = positions.stream()
                .anyMatch(position ->
                        claimed.contains(RowKey.broker(position.key().row())));
        return reachesBroker ? TableChange.reset(positions) : TableChange.set(positions);
    }
}
