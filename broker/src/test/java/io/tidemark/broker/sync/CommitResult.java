package io.tidemark.broker.sync;

import io.tidemark.broker.sync.table.CommitListener;

/** The result of a synchronous commit: "", "durable", or the reason why it is not. */
final class CommitResult implements CommitListener {
    volatile String text = "";

    @Override
    public void durable() {
        text = "durable";
    }

    @Override
    public void notDurable(String reason) {
        text = reason;
    }

    @Override
    public void notStorable() {
        text = "not storable";
    }
}
