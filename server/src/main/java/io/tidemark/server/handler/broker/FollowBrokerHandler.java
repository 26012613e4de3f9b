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
    /*
     * A slave keeps a copy of its broker's rows with FOLLOW_BROKER. The response has the claim, and every row that any entry changed above
     * since, all read at revision. Each row is a replace row with all its current positions and their held flags; a deleted row has no
     * positions. The client passes revision as the next since.
     *
     * The node waits for up to waitMillis until a row has changed, or the claim was created, written under or forgotten. The wait has the
     * limits of a watch, and ends in the same ways.
     *
     * Each node tracks the changed rows in its own memory, from a broker's first request until a minute after its last. The feed adds
     * nothing to the log or the snapshot. A response has relist=true, the claim and no rows, and comes at once, if:
     *
     * - since is absent, or above the table's revision.
     * - The node has not tracked all changes above since: it began later, loaded a snapshot, or reached a limit.
     * - The rows have more than 262,144 positions, or do not fit in one frame.
     *
     * The client then reads all rows with LIST_BROKER_OFFSETS, and follows the same node from the revision of that relist response. The
     * pages have different revisions, so the copy is consistent only after the next response without relist.
     */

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
