package io.tidemark.server.handler.group;

import io.tidemark.core.offset.Position;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.guard.OperatorChange;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BatchRows;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.ChangeResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.table.ChangeKind;
import java.util.List;

/** Handles {@code RESET_OFFSETS}: sets positions for an operator in one log entry, and marks them as held. */
public final class ResetOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final ChangeGuard guard;

    public ResetOffsetsHandler(OffsetStore store, BrokerNames brokers, ChangeGuard guard) {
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
        List<Position> positions = new BatchRows(body.positions(), brokers).positions(body);
        TableChange reset = TableChange.reset(positions).by(Authors.of(ChangeKind.RESET, request, exchange));
        if (!exchange.rejectBeyondRate(body.positions().size())) {
            guard.admit(
                    OperatorChange.of(ChangeKind.RESET, request, Target.of(positions)),
                    exchange,
                    () -> store.change(reset, new ChangeResponder(exchange)));
        }
    }
}
