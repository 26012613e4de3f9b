package io.tidemark.server.request;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.raft.ChangeListener;
import io.tidemark.raft.StoreFailure;

/** Sends the response to a claim or a write when the store reports its outcome. */
public final class WriteResponder implements ChangeListener {

    private final RequestExchange exchange;
    private final byte[] body;
    private final boolean onFollower;

    /** Creates a responder whose successful response has only the revision. */
    public WriteResponder(RequestExchange exchange) {
        this(exchange, new byte[0], false);
    }

    /**
     * @param body the body of a successful response
     * @param onFollower whether that response says that this node is not the leader
     */
    public WriteResponder(RequestExchange exchange, byte[] body, boolean onFollower) {
        this.onFollower = onFollower;
        this.exchange = exchange;
        this.body = body;
    }

    @Override
    public void changed(long revision, int positions) {
        ExtFields fields = AnswerHeader.success(revision).toFields();
        exchange.succeed(onFollower ? fields.with(FieldName.FOLLOWER, "true") : fields, body);
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.respond(exchange, failure);
    }
}
