package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.release.Member;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.failover.EscapeBridge;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.PutMessageResult;

/**
 * The object through which RocketMQ 5 writes due timer messages, POP retries and its last attempts at delayed messages. It reports a
 * failed write before the writer learns of it. Must not be loaded in RocketMQ 4.9. Thread-safe.
 */
final class WatchedBridge extends EscapeBridge {
    private final Runnable onFailure;

    private WatchedBridge(BrokerController controller, Runnable onFailure) {
        super(controller);
        this.onFailure = onFailure;
    }

    static void install(BrokerController controller, Runnable onFailure) {
        Member.BRIDGE.set(controller, new WatchedBridge(controller, onFailure));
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
            result = write.get();
            return result;
        } finally {
            if (result == null || !isStored(result)) {
                onFailure.run();
            }
        }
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
