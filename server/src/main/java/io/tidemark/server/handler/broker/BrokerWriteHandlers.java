package io.tidemark.server.handler.broker;

import io.tidemark.core.protocol.AdminChangeHeader;
import io.tidemark.core.protocol.AdvanceBrokerRequestHeader;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.WriteBrokerRequestHeader;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableChange;
import io.tidemark.server.lag.Inquiries;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;
import io.tidemark.server.request.WriteResponder;
import io.tidemark.table.Author;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.ChangeKind;
import java.util.function.Function;

/**
 * Handles {@code WRITE_BROKER_OFFSETS} and {@code ADVANCE_BROKER_OFFSETS}. A position that cannot be stored is left out
 * and listed in the response, so that it blocks none of the broker's other positions.
 */
public final class BrokerWriteHandlers {

    /** The field with which a broker asks for {@link #CONFIRMED}. */
    private static final String CONFIRM = "confirm";

    /** The field of a response that says that no row of the write was dropped. */
    private static final String CONFIRMED = "confirmed";

    private final OffsetStore store;
    private final BrokerNames brokers;
    private final Inquiries inquiries;
    private final WriteAdmission admission = new WriteAdmission(System::nanoTime);

    /** Decides whether the response to an applied write has {@link #CONFIRMED}. */
    private interface Confirmation {
        boolean test(String broker, long revision);
    }

    public BrokerWriteHandlers(OffsetStore store, BrokerNames brokers, Inquiries inquiries) {
        this.inquiries = inquiries;
        this.store = store;
        this.brokers = brokers;
    }

    /** Writes a master's positions in one log entry. */
    public void write(RemotingCommand request, RequestExchange exchange) {
        WriteBrokerRequestHeader header = WriteBrokerRequestHeader.from(request.extFields());
        long mark = header.mark() == WriteBrokerRequestHeader.NO_MARK ? BrokerWrite.NO_MARK : header.mark();
        AdminChangeHeader admin = AdminChangeHeader.from(request.extFields());
        boolean asks = request.extFields().flag(CONFIRM);
        Confirmation confirmation = (broker, revision) -> asks && isComplete(broker, header, revision);
        propose(request, exchange, confirmation, rows -> {
            BrokerWrite write = new BrokerWrite(
                    header.token(),
                    header.sequence(),
                    header.seen(),
                    header.logPosition(),
                    mark,
                    header.skipped(),
                    rows,
                    header.lineage(),
                    header.observing());
            return admin == null
                    ? TableChange.write(write)
                    : TableChange.adminChange(
                            write, new AdmittedRows(rows.broker(), admin.previous()).rows(), author(admin, exchange));
        });
    }

    /**
     * Whether an applied write has lost no row. A follower that has yet to apply the write cannot tell. A {@code seen} that is not below
     * the write's revision dates from before a restore.
     */
    private boolean isComplete(String broker, WriteBrokerRequestHeader write, long revision) {
        return write.seen() < revision
                && store.claim(broker)
                        .filter(claim -> claim.isCompleteAfter(write.token(), write.sequence()))
                        .isPresent();
    }

    /** The account is the broker's, which vouches for the tool's address. */
    private static Author author(AdminChangeHeader admin, RequestExchange exchange) {
        ChangeKind kind = switch (admin.kind()) {
            case RESET -> ChangeKind.RESET;
            case CLONE -> ChangeKind.CLONE;
            case DELETE -> ChangeKind.DELETE;
            case REWIND -> ChangeKind.REWIND;
        };
        return new Author(kind, exchange.caller().account(), admin.address(), admin.reason(), admin.operation(), 0);
    }

    /** Moves positions forward for a slave, in one log entry. */
    public void advance(RemotingCommand request, RequestExchange exchange) {
        AdvanceBrokerRequestHeader header = AdvanceBrokerRequestHeader.from(request.extFields());
        propose(
                request,
                exchange,
                (broker, revision) -> false,
                rows -> TableChange.advance(header.token(), header.sequence(), rows));
    }

    private void propose(
            RemotingCommand request,
            RequestExchange exchange,
            Confirmation confirmation,
            Function<BrokerRows, TableChange> change) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        if (BatchBounds.rejectTooLarge(request, exchange)) {
            return;
        }
        boolean mayWait = request.extFields().flag(FieldName.MAY_WAIT);
        long pauseMillis = Pauses.ofMaster(store);
        if (mayWait && pauseMillis > 0 && postpone(broker, pauseMillis, exchange)) {
            return;
        }
        StoreFailure overload = store.overload();
        if (overload != null) {
            StoreFailures.respond(exchange, overload);
            return;
        }
        AdmittedRows admitted = new AdmittedRows(broker, BrokerRowsBody.decodeRequest(request.body()));
        admitted.leaveOut(exchange.excess(admitted.rows(), store));
        if (!exchange.rejectBeyondRate(admitted.rows())) {
            TableChange write = change.apply(admitted.rows());
            boolean onFollower = !store.isLeader();
            store.change(
                    mayWait ? write.waitingForOthers() : write,
                    new WriteResponder(
                            exchange,
                            admitted.rejections().encode(),
                            revision -> withQuestions(
                                    broker,
                                    fields(revision, pauseMillis, onFollower, confirmation.test(broker, revision)))));
        }
    }

    private ExtFields withQuestions(String broker, ExtFields fields) {
        String topics = inquiries.take(broker);
        return topics.isEmpty() ? fields : fields.with(FieldName.REPORT_TOPICS, topics);
    }

    private static ExtFields fields(long revision, long pauseMillis, boolean onFollower, boolean isConfirmed) {
        ExtFields fields = AnswerHeader.success(revision).toFields();
        fields = pauseMillis > 0 ? fields.with(FieldName.PAUSE_MILLIS, Long.toString(pauseMillis)) : fields;
        fields = onFollower ? fields.with(FieldName.FOLLOWER, "true") : fields;
        return isConfirmed ? fields.with(CONFIRMED, "true") : fields;
    }

    private boolean postpone(String broker, long pauseMillis, RequestExchange exchange) {
        long millis = admission.postponeMillis(broker, store.writeDelay(), pauseMillis);
        if (millis > 0) {
            exchange.fail(
                    ErrorKind.BUSY,
                    "this node is overloaded and takes one write per broker every " + pauseMillis
                            + " ms, nothing was proposed; try again",
                    AnswerHeader.error(ErrorKind.BUSY).toFields().with(FieldName.PAUSE_MILLIS, Long.toString(millis)));
        }
        return millis > 0;
    }
}
