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
    /*
     * For each claim, the state machine records unseen changes: the broker's positions that any request other than WRITE_BROKER_OFFSETS
     * has set, and the rows that such a request has deleted or replaced by a clone. Each has the revision of its latest change. Releasing
     * a held position is not recorded. Unseen changes are part of the snapshot.
     *
     * WATCH_BROKER returns the current content of each unseen change with a revision above since. A deleted or cloned row is a replace row
     * with all its current positions. If there is no such change, the node waits for one for up to waitMillis (0 to 30,000; 0 if absent),
     * and then returns no rows. The client passes the response's revision as the next since, and as seen once it has applied the rows.
     *
     * A claim keeps at most 16,384 unseen changes. One more is an overflow: the revision is noted, and the changes of positions are
     * dropped. Deletes and clones are dropped only if they alone exceed the limit.
     *
     * All claims together keep at most 262,144 unseen changes. While there are more, the claim with the most overflows; among equals, the
     * one with the lowest broker name. It drops its changes of positions or, if it has none, its deletes and clones.
     *
     * A watch returns at once with relist=true in these cases, and the client must then read all positions with LIST_BROKER_OFFSETS:
     *
     * - since is below the revision of an overflow that no write has seen.
     * - since is above the table's revision, as can happen after a restore.
     * - The rows do not fit in one response.
     *
     * Such a response still has the remaining changes above since, as far as they fit. Deletes and clones come first.
     *
     * A waiting watch delays no other request, and ends when its connection closes. It returns early, without rows, if the node loses its
     * leader. A node that is stopping fails its watches at once with 14 UNAVAILABLE.
     */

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
