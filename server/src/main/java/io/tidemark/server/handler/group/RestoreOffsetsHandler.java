package io.tidemark.server.handler.group;

import io.tidemark.core.offset.ChangeKind;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.OffsetView;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BatchRows;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.ChangeResponder;
import io.tidemark.server.request.ObservingBrokers;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.WireNames;
import java.util.Map;
import java.util.TreeMap;

/** Handles {@code RESTORE_OFFSETS}, the write of an undo: sets and holds positions like a reset, and removes others. */
public final class RestoreOffsetsHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final ObservingBrokers observers;

    public RestoreOffsetsHandler(OffsetStore store, BrokerNames brokers) {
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
        Map<PositionKey, Long> offsets = offsets(body);
        TableChange restore = TableChange.restore(offsets).by(Authors.of(ChangeKind.UNDO, request, exchange));
        if (!observers.reject(offsets.keySet().stream().map(PositionKey::row), exchange)
                && !exchange.rejectBeyondRate(body.positions().size())) {
            store.change(restore, new ChangeResponder(exchange));
        }
    }

    /** Returns the offsets by position. If a position repeats, its last offset wins. */
    private Map<PositionKey, Long> offsets(CommitOffsetsBody body) {
        BatchRows rows = new BatchRows(body.positions(), brokers);
        Map<PositionKey, Long> offsets = new TreeMap<>();
        for (int i = 0; i < body.positions().size(); i++) {
            long offset = body.offset(i);
            if (offset < OffsetView.NONE) {
                throw InvalidFieldException.bad(
                        FieldName.ofPosition(i, FieldName.OFFSET),
                        Long.toString(offset),
                        "0 or more, or -1 to remove the position");
            }
            try {
                offsets.put(rows.key(i), offset);
            } catch (InvalidPositionException e) {
                throw WireNames.invalidInBatch(i, e);
            }
        }
        return offsets;
    }
}
