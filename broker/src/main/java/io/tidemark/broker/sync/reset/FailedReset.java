package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.wire.ResetSign;

/** A reset that the broker could not apply, because RocketMQ has thrown. It changes no request, and only reports the loss. */
final class FailedReset extends Reset {
    FailedReset(ResetQueue queue, long target) {
        super(queue, NONE, target);
        become(ResetSign.FAILED, null, NONE);
    }

    @Override
    void query(Sender sender, long offset) {}

    @Override
    long pull(Sender sender, long offset, long messages) {
        return NONE;
    }

    @Override
    boolean commit(Sender sender, long offset) {
        return true;
    }
}
