package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.Role;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Learns that a master's own services may have dropped a message. RocketMQ gives up on a timer message, a POP retry or a delayed message
 * that it cannot write, and counts it as done. Only a successor with older progress makes up for that. Thread-safe.
 */
public final class FailedWrites {
    /** The store's flags that mean no failure: it is not readable, or it is fenced until a controller gives it a role. */
    private static final int HARMLESS_FLAGS = 1 | 1 << 5;

    private final DefaultMessageStore store;

    /** Whether 4.9 delivers delayed messages asynchronously. Only then does it give up on one, and it has no hook for that. */
    private final boolean dropsWhileBusy;

    private volatile boolean failed;
    private volatile boolean isSlave;

    /** Must be called before the broker starts. */
    public FailedWrites(BrokerController controller, DefaultMessageStore store, Mode mode, Hooks hooks) {
        this.store = store;
        boolean hasBridge = Symbol.BRIDGE.exists();
        this.dropsWhileBusy = !hasBridge && Symbol.ASYNC_DELAYS.isTrue(controller.getMessageStoreConfig());
        if (hasBridge) {
            WatchedBridge.install(controller, mode != Mode.OBSERVE, () -> failed = true, hooks);
        }
    }

    /** Must be polled. A failure counts until the next promotion, because a deposed master can still be publishing. */
    public void follow(Role role) {
        if (isSlave && !role.equals(Role.SLAVE)) {
            failed = false;
        }
        isSlave = role.equals(Role.SLAVE);
        poll();
    }

    public boolean hasFailed() {
        poll();
        return failed;
    }

    private void poll() {
        // The checks of transactions write past the bridge.
        if ((store.getRunningFlags().getFlagBits() & ~HARMLESS_FLAGS) != 0
                || (dropsWhileBusy && store.isOSPageCacheBusy())) {
            failed = true;
        }
    }
}
