package io.tidemark.server.handler.group;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.protocol.CloneGroupRequestHeader;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.request.ChangeResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.SelectedRows;
import io.tidemark.server.request.WireNames;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.RowSelection;

/**
 * Copies one group's positions to another group in one log entry. Handles {@code CLONE_GROUP} and RocketMQ's request
 * 314, which has a subset of its fields. Without a topic, all topics are cloned, whereas a RocketMQ broker clones none.
 * Without a broker name, {@code CLONE_GROUP} covers the default broker and 314 covers all brokers (see
 * {@link BrokerScope}).
 */
public final class CloneGroupHandler implements RequestHandler {

    private final OffsetStore store;
    private final ChangeGuard guard;
    private final BrokerNames brokers;

    public CloneGroupHandler(OffsetStore store, BrokerNames brokers, ChangeGuard guard) {
        this.store = store;
        this.guard = guard;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        CloneGroupRequestHeader header = CloneGroupRequestHeader.from(request.extFields());
        if (header.sourceGroup().isEmpty()) {
            throw InvalidFieldException.missing(FieldName.SOURCE_GROUP);
        }
        boolean allBrokers = header.allBrokers()
                || (request.code() == RequestCode.CLONE_GROUP_OFFSET && BrokerScope.isAll(request.extFields()));
        RowSelection source = new SelectedRows(brokers, FieldName.SOURCE_GROUP)
                .of(header.topic(), header.sourceGroup(), header.brokerName(), allBrokers);
        TableChange clone;
        try {
            clone = TableChange.clone(source, header.destinationGroup());
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(e, FieldName.DESTINATION_GROUP);
        }
        TableChange change = clone.by(Authors.of(ChangeKind.CLONE, request, exchange));
        guard.admitClone(
                source,
                header.destinationGroup(),
                request,
                exchange,
                () -> store.change(change, new ChangeResponder(exchange)));
    }
}
