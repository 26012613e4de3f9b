package io.tidemark.server.handler.offset;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.QueryConsumerOffsetRequestHeader;
import io.tidemark.core.protocol.QueryConsumerOffsetResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetQuery;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.QueryListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.ReadConsistencies;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.StoreFailures;
import io.tidemark.server.request.WireNames;
import io.tidemark.table.OffsetView;
import java.util.List;

/**
 * Handles RocketMQ's request 14, which reads the offset of one position. For an unknown position, a RocketMQ broker
 * returns 0 if the queue's first message is still in memory. Tidemark stores no messages, so it always returns "not
 * found".
 *
 * <p>If the position is held after a reset, the read releases the position. A stale read does not release it, and
 * neither does a request with {@code takeOver=false}.
 */
public final class QueryConsumerOffsetHandler implements RequestHandler {

    /** RocketMQ's exact remark, from {@code ConsumerManageProcessor}. */
    private static final String NOT_FOUND = "Not found, V3_0_6_SNAPSHOT maybe this group consumer boot first";

    private static final String STALE_NOT_FOUND =
            "Not found by a stale read on this node; other nodes may have it, retry with consistency=linearizable";

    private final OffsetStore store;
    private final BrokerNames brokers;

    public QueryConsumerOffsetHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        QueryConsumerOffsetRequestHeader header = QueryConsumerOffsetRequestHeader.from(request.extFields());
        boolean stale = header.consistency() == Consistency.STALE;
        // RocketMQ's consumers send this query at startup and when they are assigned a queue, and resume from the
        // result. That is why the query releases a held position by default.
        boolean takeOver = !stale && takesOver(request.extFields().getOr(FieldName.TAKE_OVER, "true"));
        OffsetQuery query = new OffsetQuery(List.of(key(header)), ReadConsistencies.of(header.consistency()), takeOver);
        store.query(query, new Responder(exchange, stale));
    }

    /** Parses {@code takeOver} strictly, because a mistyped "false" must not release a held position. */
    private static boolean takesOver(String value) {
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw InvalidFieldException.bad(FieldName.TAKE_OVER, value, "true or false");
        };
    }

    private PositionKey key(QueryConsumerOffsetRequestHeader header) {
        try {
            return PositionKey.of(
                    brokers.resolve(header.brokerName()), header.topic(), header.consumerGroup(), header.queueId());
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(e);
        }
    }

    /** Sends the response when the store completes the read. */
    private record Responder(RequestExchange exchange, boolean stale) implements QueryListener {

        @Override
        public void completed(long revision, long[] offsets) {
            if (offsets[0] != OffsetView.NONE) {
                exchange.succeed(new QueryConsumerOffsetResponseHeader(offsets[0], revision, stale).toFields());
            } else if (stale) {
                exchange.fail(ErrorKind.STALE_NOT_FOUND, STALE_NOT_FOUND, AnswerHeader.notFound(revision, true));
            } else {
                exchange.fail(ErrorKind.NOT_FOUND, NOT_FOUND, AnswerHeader.notFound(revision, false));
            }
        }

        @Override
        public void failed(StoreFailure failure) {
            StoreFailures.respond(exchange, failure);
        }
    }
}
