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
    private final long pauseMillis;

    /** Creates a responder whose successful response has only the revision. */
    public WriteResponder(RequestExchange exchange) {
        this(exchange, new byte[0], false);
    }

    /**
     * @param body the body of a successful response
     * @param onFollower whether that response says that this node is not the leader
     */
    public WriteResponder(RequestExchange exchange, byte[] body, boolean onFollower) {
        this(exchange, body, onFollower, 0);
    }

    /** @param pauseMillis the pause that a successful response asks for; 0 for none */
    public WriteResponder(RequestExchange exchange, byte[] body, boolean onFollower, long pauseMillis) {
        this.pauseMillis = pauseMillis;
        this.onFollower = onFollower;
        this.exchange = exchange;
        this.body = body;
    }

    @Override
    public void changed(long revision, int positions) {
        ExtFields fields = AnswerHeader.success(revision).toFields();
        if (pauseMillis > 0) {
            fields = fields.with(FieldName.PAUSE_MILLIS, Long.toString(pauseMillis));
        }
        exchange.succeed(onFollower ? fields.with(FieldName.FOLLOWER, "true") : fields, body);
    }

    @Override
    public void failed(StoreFailure failure) {
        StoreFailures.respond(exchange, failure);
    }
}
