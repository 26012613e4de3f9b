package io.tidemark.server.handler.group;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.GroupChangesBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.WatchGroupRequestHeader;
import io.tidemark.core.protocol.WatchResponseHeader;
import io.tidemark.raft.GroupChanges;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.ReadListener;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import java.time.Duration;
import java.util.List;

/** Handles {@code WATCH_GROUP}: returns a group's changes after a revision, and waits if there are none. */
public final class WatchGroupHandler implements RequestHandler {
    /*
     * WATCH_GROUP is a long poll. A request without since starts the watch and returns a revision. A request with since returns the
     * group's changes after that revision, and waits up to waitMillis (at most 30,000) if there are none. Send the response's revision as
     * the next since.
     *
     *     {"changes":[{"broker":"","topic":"orders","queueId":0,"before":1000,"after":1032,"revision":4712,"timeMillis":1700000001000}]}
     *
     * relist=true means that changes are missing, because the client was too slow or has moved to another node. The client then describes
     * the group and continues from the response's revision.
     */

    private final OffsetStore store;
    private final int bodyBytesMax;

    /** @param bodyBytesMax the largest body that fits in a frame */
    public WatchGroupHandler(OffsetStore store, int bodyBytesMax) {
        this.store = store;
        this.bodyBytesMax = bodyBytesMax;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        String group = NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
        WatchGroupRequestHeader header = WatchGroupRequestHeader.from(request.extFields());
        ReadListener<GroupChanges> responder =
                new ReadResponder<>(exchange, (revision, changes) -> respond(exchange, revision, changes));
        exchange.watch(
                () -> store.watchGroup(group, header.since(), Duration.ofMillis(header.waitMillis()), responder));
    }

    private void respond(RequestExchange exchange, long revision, GroupChanges changes) {
        byte[] body = new GroupChangesBody(changes.changes().stream()
                        .map(WatchGroupHandler::listed)
                        .toList())
                .encode();
        boolean fits = body.length <= bodyBytesMax;
        exchange.succeed(
                new WatchResponseHeader(revision, changes.relist() || !fits).toFields(),
                fits ? body : new GroupChangesBody(List.of()).encode());
    }

    private static GroupChangesBody.Change listed(GroupChanges.Change change) {
        String row = change.key().row();
        return new GroupChangesBody.Change(
                RowKey.broker(row),
                RowKey.topic(row),
                change.key().queueId(),
                change.before(),
                change.after(),
                change.revision(),
                change.timeMillis());
    }
}
