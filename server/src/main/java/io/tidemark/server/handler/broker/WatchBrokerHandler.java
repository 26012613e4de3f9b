package io.tidemark.server.handler.broker;

import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.WatchBrokerRequestHeader;
import io.tidemark.core.protocol.WatchResponseHeader;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadListener;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.table.BrokerChanges;
import java.time.Duration;

/** Handles {@code WATCH_BROKER}: returns the changes that a broker has not seen, and waits if there are none. */
public final class WatchBrokerHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final int bodyBytesMax;

    /** @param bodyBytesMax the largest body that fits in a frame */
    public WatchBrokerHandler(OffsetStore store, BrokerNames brokers, int bodyBytesMax) {
        this.store = store;
        this.brokers = brokers;
        this.bodyBytesMax = bodyBytesMax;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        WatchBrokerRequestHeader header = WatchBrokerRequestHeader.from(request.extFields());
        ReadListener<BrokerChanges> responder =
                new ReadResponder<>(exchange, (revision, changes) -> respond(exchange, revision, changes));
        exchange.watch(() -> store.watch(broker, header.since(), Duration.ofMillis(header.waitMillis()), responder));
    }

    private void respond(RequestExchange exchange, long revision, BrokerChanges changes) {
        byte[] body = ResponseRows.changes(changes.rows());
        boolean fits = body.length <= bodyBytesMax;
        exchange.succeed(
                new WatchResponseHeader(revision, changes.relist() || !fits).toFields(),
                fits ? body : ResponseRows.changesWithin(changes.rows(), bodyBytesMax));
    }
}
