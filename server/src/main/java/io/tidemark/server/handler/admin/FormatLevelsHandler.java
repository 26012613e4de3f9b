package io.tidemark.server.handler.admin;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FormatLevelsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreStatus;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Serves {@code FORMAT_LEVELS} from cached values, with or without a leader. */
public final class FormatLevelsHandler implements RequestHandler {

    private final OffsetStore store;

    public FormatLevelsHandler(OffsetStore store) {
        this.store = store;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        StoreStatus status = store.status();
        Map<String, Integer> supported = new HashMap<>();
        store.figures().others().stream()
                .filter(StoreFigures.Peer::reachable)
                .forEach(peer -> supported.put(peer.nodeId(), peer.formatLevelMax()));
        supported.put(status.nodeId(), FormatLevel.NEWEST);
        List<FormatLevelsBody.Member> members = status.members().stream()
                .map(member -> new FormatLevelsBody.Member(
                        member.nodeId(), member.voter(), supported.getOrDefault(member.nodeId(), 0)))
                .toList();
        exchange.succeed(ExtFields.EMPTY, new FormatLevelsBody(status.table().formatLevel(), members).encode());
    }
}
