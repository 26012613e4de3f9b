package io.tidemark.server.handler.offset;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.CommitListener;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.StoreFailures;

/**
 * Sends the response to request 15. A commit to a held position is rejected with code 0 (SUCCESS), as on a RocketMQ
 * broker. The reason is that RocketMQ's {@code resetOffsetByQueueId} sends a commit before it sends the reset, and
 * would abort if that commit returned an error code. A client that reads {@code errorKind} still sees the rejection.
 */
record UpdateConsumerOffsetResponder(RequestExchange exchange) implements CommitListener {

    /** RocketMQ's exact remark, from {@code ConsumerManageProcessor}. */
    private static final String RESET_BEFORE = "Offset has been previously reset";

    @Override
    public void committed(long revision) {
        exchange.succeed(AnswerHeader.success(revision).toFields());
    }

    @Override
    public void failed(StoreFailure failure) {
        if (failure.kind() == FailureKind.HELD) {
            exchange.rejectAsSuccess(ErrorKind.HELD, RESET_BEFORE);
        } else {
            StoreFailures.respond(exchange, failure);
        }
    }
}
