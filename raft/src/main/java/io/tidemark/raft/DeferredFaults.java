package io.tidemark.raft;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Defers faults until the store is open. During startup, the exception from {@link ReplicatedOffsetStore#open}
 * describes the problem better than a fault does. Thread-safe.
 */
final class DeferredFaults implements Consumer<StoreFault> {

    private final Consumer<StoreFault> onFault;
    private @Nullable StoreFault early;
    private boolean open;

    DeferredFaults(Consumer<StoreFault> onFault) {
        this.onFault = onFault;
    }

    @Override
    public void accept(StoreFault fault) {
        synchronized (this) {
            if (!open) {
                early = early == null ? fault : early;
                return;
            }
        }
        onFault.accept(fault);
    }

    /** Marks the store as open. Reports the first deferred fault now, and later faults as they occur. */
    void pass() {
        StoreFault first;
        synchronized (this) {
            open = true;
            first = early;
        }
        if (first != null) {
            onFault.accept(first);
        }
    }
}
