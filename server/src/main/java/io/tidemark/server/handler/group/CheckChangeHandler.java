package io.tidemark.server.handler.group;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.guard.OperatorChange;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.table.ChangeKind;

/** Handles {@code CHECK_CHANGE}, with which a plan, or a change of several batches, learns of an objection before it changes anything. */
public final class CheckChangeHandler implements RequestHandler {

    private final BrokerNames brokers;
    private final ChangeGuard guard;

    public CheckChangeHandler(BrokerNames brokers, ChangeGuard guard) {
        this.brokers = brokers;
        this.guard = guard;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        if (BatchBounds.rejectTooLarge(request, exchange)) {
            return;
        }
        OperatorChange change = OperatorChange.of(
                kind(request.extFields().require(FieldName.CHANGE)),
                request,
                RestoreOffsetsHandler.targets(CommitOffsetsBody.decode(request.body()), brokers));
        guard.check(
                change,
                exchange,
                objection -> objection.ifPresentOrElse(
                        found -> exchange.succeed(
                                ExtFields.of(FieldName.OBJECTION, found.reason().get()),
                                found.lacking().toByteArray()),
                        () -> exchange.succeed(ExtFields.EMPTY)));
    }

    private static ChangeKind kind(String name) {
        return switch (name) {
            case "set" -> ChangeKind.SET;
            case "reset" -> ChangeKind.RESET;
            case "import" -> ChangeKind.IMPORT;
            case "delete" -> ChangeKind.DELETE;
            case "clone" -> ChangeKind.CLONE;
            case "undo" -> ChangeKind.UNDO;
            default ->
                throw InvalidFieldException.bad(FieldName.CHANGE, name, "set, reset, import, delete, clone or undo");
        };
    }
}
