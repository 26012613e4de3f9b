package io.tidemark.server.handler.group;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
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
import io.tidemark.server.request.WireNames;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Handles {@code RESTORE_OFFSETS}, the write of an undo: sets and holds positions like a reset, and removes others. */
public final class RestoreOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final ChangeGuard guard;

    public RestoreOffsetsHandler(OffsetStore store, BrokerNames brokers, ChangeGuard guard) {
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
        List<Target> targets = targets(body, brokers);
        // If a position repeats, its last offset wins.
        Map<PositionKey, Long> offsets = new TreeMap<>();
        targets.forEach(target -> offsets.put(target.key(), target.offset()));
        TableChange restore = TableChange.restore(offsets).by(Authors.of(ChangeKind.UNDO, request, exchange));
        if (!exchange.rejectBeyondRate(body.positions().size())) {
            guard.admit(
                    OperatorChange.of(ChangeKind.UNDO, request, targets),
                    exchange,
                    () -> store.change(restore, new ChangeResponder(exchange)));
        }
    }

    /** Returns the positions of a body in which the offset -1 removes a position. */
    static List<Target> targets(CommitOffsetsBody body, BrokerNames brokers) {
        BatchRows rows = new BatchRows(body.positions(), brokers);
        List<Target> targets = new ArrayList<>();
        for (int i = 0; i < body.positions().size(); i++) {
            long offset = body.offset(i);
            if (offset < OffsetView.NONE) {
                throw InvalidFieldException.bad(
                        FieldName.ofPosition(i, FieldName.OFFSET),
                        Long.toString(offset),
                        "0 or more, or -1 to remove the position");
            }
            try {
                targets.add(new Target(rows.key(i), offset));
            } catch (InvalidPositionException e) {
                throw WireNames.invalidInBatch(i, e);
            }
        }
        return targets;
    }
}
