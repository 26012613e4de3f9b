package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.release.Symbol;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.failover.EscapeBridge;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;

/**
 * The object through which RocketMQ 5 writes due timer messages, POP retries and its last attempts at delayed messages. It reports a
 * failed write before the writer learns of it. Must not be loaded in RocketMQ 4.9. Thread-safe.
 */
final class WatchedBridge extends EscapeBridge {
    /** Longer than DLedger's transfer of leadership and the successor's promotion together. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final BrokerController controller;
    private final boolean retries;
    private final Runnable onFailure;

    private WatchedBridge(BrokerController controller, boolean retries, Runnable onFailure) {
        super(controller);
        this.controller = controller;
        this.retries = retries;
        this.onFailure = onFailure;
    }

    static void install(BrokerController controller, boolean retries, Runnable onFailure, Hooks hooks) {
        hooks.replace(Symbol.BRIDGE, controller, new WatchedBridge(controller, retries, onFailure));
    }

    @Override
    public PutMessageResult putMessage(MessageExtBrokerInner message) {
        return watch(() -> super.putMessage(message));
    }

    /** The other messages are POP's checkpoints and acknowledgements. No offset passes one that has failed. */
    @Override
    public PutMessageResult putMessageToSpecificQueue(MessageExtBrokerInner message) {
        return message.getTopic().startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX)
                ? watch(() -> super.putMessageToSpecificQueue(message))
                : super.putMessageToSpecificQueue(message);
    }

    private PutMessageResult watch(Supplier<PutMessageResult> write) {
        PutMessageResult result = null;
        try {
            result = retries ? retryIfBusy(write, Symbol.ISOLATED.isTrue(controller)) : write.get();
            return result;
        } finally {
            if (result == null || !isStored(result)) {
                onFailure.run();
            }
        }
    }

    /**
     * A DLedger leader rejects writes as busy while it hands over. RocketMQ would drop the message at once, and the successor could still copy
     * progress that has passed it.
     *
     * @param isFenced whether the broker is still starting. A controller can elect it before its store accepts writes
     */
    static PutMessageResult retryIfBusy(Supplier<PutMessageResult> write, boolean isFenced) {
        PutMessageResult result = write.get();
        if (isFenced || result.getPutMessageStatus() == PutMessageStatus.OS_PAGE_CACHE_BUSY) {
            long startNanos = System.nanoTime();
            while (!mayBeStored(result)
                    && System.nanoTime() - startNanos < PATIENCE_NANOS
                    && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(RETRY_NANOS);
                result = write.get();
            }
        }
        return result;
    }

    private static boolean mayBeStored(PutMessageResult result) {
        return isStored(result) || result.isOk();
    }

    /** The result's own {@code isOk} also accepts an entry that DLedger has appended, but could not commit. */
    private static boolean isStored(PutMessageResult result) {
        switch (result.getPutMessageStatus()) {
            case PUT_OK:
            case FLUSH_DISK_TIMEOUT:
            case FLUSH_SLAVE_TIMEOUT:
            case SLAVE_NOT_AVAILABLE:
                return true;
            default:
                return false;
        }
    }
}
