package io.tidemark.server.handler.broker;

import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.FollowBrokerRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.BrokerUpdate;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadListener;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import java.time.Duration;

/** Handles {@code FOLLOW_BROKER}: returns a broker's claim and its changed rows, and waits if neither has changed. */
public final class FollowBrokerHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final int bodyBytesMax;

    /** @param bodyBytesMax the largest body that fits in a frame */
    public FollowBrokerHandler(OffsetStore store, BrokerNames brokers, int bodyBytesMax) {
        this.store = store;
        this.brokers = brokers;
        this.bodyBytesMax = bodyBytesMax;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        FollowBrokerRequestHeader header = FollowBrokerRequestHeader.from(request.extFields());
        ReadListener<BrokerUpdate> responder =
                new ReadResponder<>(exchange, (revision, update) -> respond(exchange, revision, update));
        exchange.watch(() -> store.follow(broker, header.since(), Duration.ofMillis(header.waitMillis()), responder));
    }

    private void respond(RequestExchange exchange, long revision, BrokerUpdate update) {
        ExtFields fields = ClaimHandlers.header(revision, update.claim(), store.nowMillis())
                .toFields();
        long pauseMillis = Pauses.ofSlave(Pauses.ofMaster(store), System.nanoTime() / 1_000_000);
        if (pauseMillis > 0) {
            fields = fields.with(FieldName.PAUSE_MILLIS, Long.toString(pauseMillis));
        }
        byte[] body = ResponseRows.changes(update.changes().rows());
        if (update.changes().relist() || body.length > bodyBytesMax) {
            exchange.succeed(
                    fields.with(FieldName.RELIST, "true"),
                    BrokerRowsBody.builder().build().encode());
        } else {
            exchange.succeed(fields, body);
        }
    }
}
