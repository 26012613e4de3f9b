package io.tidemark.server.handler.admin;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.ChangeResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.WireNames;

/** Handles {@code FORGET_BROKER}: removes a broker's claim, and keeps its positions. */
public final class ForgetBrokerHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;

    public ForgetBrokerHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        String name = request.extFields().getOr(FieldName.BROKER_NAME, "");
        // In other requests a blank name means the default broker. Here, an omission must not remove its claim.
        if (name.isBlank()) {
            throw InvalidFieldException.missing(FieldName.BROKER_NAME);
        }
        TableChange forget;
        try {
            forget = TableChange.forget(brokers.resolve(name));
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(e);
        }
        store.change(
                forget.by(Authors.ofBrokerEvent("forget", "an operator removed the claim", request, exchange)),
                new ChangeResponder(exchange));
    }
}
