package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.ChangeTerms;
import io.tidemark.core.protocol.ChangedResponseHeader;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.guard.OperatorChange;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.StoreFailures;
import io.tidemark.server.request.WireNames;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetRow;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles RocketMQ's request 222, which resets a group. It sets one queue to an offset or, with Tidemark's field
 * {@code shift}, moves one or all queues of a topic by a number of messages. A reset by time is rejected: it needs the
 * messages, which only RocketMQ's broker has.
 */
public final class RocketMqResetHandler implements RequestHandler {

    /** What RocketMQ's tools send for "all queues" and for "no offset". */
    private static final long NONE = -1;

    private static final String BY_TIME =
            "Tidemark stores no messages, so it cannot look up an offset by time, or the first or last offset of"
                    + " a queue; get the offset from RocketMQ's broker, then reset by queueId and offset";

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final ChangeGuard guard;
    private final TableScans scans;

    public RocketMqResetHandler(OffsetStore store, BrokerNames brokers, TableScans scans, ChangeGuard guard) {
        this.store = store;
        this.brokers = brokers;
        this.guard = guard;
        this.scans = scans;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        String broker = fields.getOr(FieldName.BROKER_NAME, "");
        String row = row(broker, fields.require(FieldName.TOPIC), fields.require(FieldName.GROUP));
        int queueId = fields.get(FieldName.QUEUE_ID) == null ? (int) NONE : fields.requireInt(FieldName.QUEUE_ID);
        if (queueId < NONE || queueId > PositionKey.QUEUE_ID_MAX) {
            throw InvalidFieldException.bad(
                    FieldName.QUEUE_ID,
                    Integer.toString(queueId),
                    "0 to " + PositionKey.QUEUE_ID_MAX + ", or -1 for all");
        }
        Responder responder = new Responder(
                exchange,
                guard,
                AuthorHeader.from(fields).terms(),
                Authors.of(ChangeKind.RESET, request, exchange),
                brokers.told(brokers.resolve(broker)),
                scans.bodyBytesMax());
        if (fields.get(FieldName.SHIFT) != null) {
            long shift = fields.requireLong(FieldName.SHIFT);
            scans.submit(exchange, Consistency.LINEARIZABLE, new Shift(store, row, queueId, shift, responder));
            return;
        }
        long offset = fields.get(FieldName.OFFSET) == null ? NONE : fields.requireLong(FieldName.OFFSET);
        if (queueId == NONE || offset == NONE) {
            exchange.fail(ErrorKind.REFUSED, BY_TIME);
            return;
        }
        if (offset < 0) {
            throw InvalidFieldException.bad(FieldName.OFFSET, Long.toString(offset), "0 or more");
        }
        responder.resetWithinRate(store, List.of(new Position(new PositionKey(row, queueId), offset)));
    }

    private String row(String broker, String topic, String group) {
        try {
            return RowKey.of(brokers.resolve(broker), topic, group);
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(e, FieldName.GROUP);
        }
    }

    /**
     * Reads the current offsets and resets them to those offsets plus the shift, but not below 0. A commit between the
     * read and the reset is overwritten, as with any reset. That queue then ends up slightly earlier, so no extra
     * messages are skipped.
     */
    private static final class Shift implements TableScan {

        private final OffsetStore store;
        private final String key;
        private final int queueId;
        private final long shift;
        private final Responder responder;
        private final List<Position> positions = new ArrayList<>();

        Shift(OffsetStore store, String key, int queueId, long shift, Responder responder) {
            this.store = store;
            this.key = key;
            this.queueId = queueId;
            this.shift = shift;
            this.responder = responder;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            if (!row.equals(key)) {
                return;
            }
            for (int i = 0; i < offsets.size(); i++) {
                if (queueId == NONE || queueId == offsets.queueId(i)) {
                    positions.add(new Position(new PositionKey(key, offsets.queueId(i)), shifted(offsets.offset(i))));
                }
            }
        }

        @Override
        public void respond(ScanResponder table) {
            if (positions.isEmpty()) {
                table.reject("No queues to reset.");
            } else {
                responder.resetWithinRate(store, positions);
            }
        }

        private long shifted(long offset) {
            long sum = offset + shift;
            if (shift > 0 && sum < 0) {
                return Long.MAX_VALUE;
            }
            return Math.max(0, sum);
        }
    }

    /**
     * Responds with the new offsets, as RocketMQ's {@code ResetOffsetBody}.
     *
     * @param broker the broker name to use in the response
     * @param bodyBytesMax the largest body that fits in a frame
     */
    private record Responder(
            RequestExchange exchange,
            ChangeGuard guard,
            ChangeTerms terms,
            Author author,
            String broker,
            int bodyBytesMax) {

        void resetWithinRate(OffsetStore store, List<Position> positions) {
            if (!exchange.rejectBeyondRate(positions.size())) {
                // A response that is too large throws here, so that an applied reset is never reported as rejected.
                byte[] body = body(positions);
                guard.admit(
                        new OperatorChange(ChangeKind.RESET, terms, 0, Target.of(positions)),
                        exchange,
                        () -> reset(store, positions, body));
            }
        }

        private void reset(OffsetStore store, List<Position> positions, byte[] body) {
            store.change(TableChange.reset(positions).by(author), new ChangeListener() {
                @Override
                public void changed(long revision, int changed) {
                    exchange.succeed(new ChangedResponseHeader(revision, changed).toFields(), body);
                }

                @Override
                public void failed(StoreFailure failure) {
                    StoreFailures.respond(exchange, failure);
                }
            });
        }

        private byte[] body(List<Position> positions) {
            RocketMqJson json = new RocketMqJson(bodyBytesMax);
            json.beginObject().name("offsetTable").beginObject();
            for (Position position : positions) {
                PositionKey key = position.key();
                json.queue(broker, RowKey.topic(key.row()), key.queueId()).value(position.offset());
            }
            return json.endObject().endObject().toBytes();
        }
    }
}
