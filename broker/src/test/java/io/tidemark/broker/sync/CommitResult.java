package io.tidemark.broker.sync;

import io.tidemark.broker.sync.table.DurabilityListener;

/** The result of a synchronous commit: "", "durable", or the remark of its error. */
final class CommitResult implements DurabilityListener {
    volatile String text = "";

    @Override
    public void durable() {
        text = "durable";
    }

    @Override
    public void notDurable(String remark) {
        text = remark;
    }
}
