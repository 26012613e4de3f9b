package io.tidemark.broker.host.progress;

import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.config.BrokerRole;

/**
 * RocketMQ's thread for one revive queue, whose start as a master's service can be postponed. Its first pass may begin at once, and
 * reads its offset only then. Only RocketMQ stops it later, because a pass that is stopped and resumed can skip a retry.
 */
final class HeldReviveService extends PopReviveService {
    private static final long ROLE_POLL_MILLIS = 10;

    private final BrokerController controller;
    private boolean holds;

    /** Whether the broker wants the passes to run. */
    private boolean wanted;

    private boolean released;

    HeldReviveService(BrokerController controller, String topic, int queueId) {
        super(controller, topic, queueId);
        this.controller = controller;
    }

    /**
     * RocketMQ can take a minute to stop this service on a deposed master. Meanwhile it would pass retries that a slave cannot write, and
     * skip them after a fail-back.
     */
    @Override
    protected List<MessageExt> getReviveMessage(long offset, int queueId) {
        while (runsOnSlave() && !isStopped()) {
            waitForRunning(ROLE_POLL_MILLIS);
        }
        return super.getReviveMessage(offset, queueId);
    }

    private synchronized boolean runsOnSlave() {
        return holds
                && released
                && controller.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE
                && !controller.getBrokerConfig().isEnableSlaveActingMaster();
    }

    @Override
    public synchronized void setShouldRunPopRevive(boolean run) {
        wanted = run;
        if (!run || !holds) {
            release();
        }
    }

    synchronized void holdStarts() {
        holds = true;
        if (thread == null) {
            // A fixed master wants the passes from the beginning.
            released = false;
            super.setShouldRunPopRevive(false);
        }
    }

    synchronized boolean isWaiting() {
        return wanted && !released && thread != null;
    }

    synchronized boolean isReleased() {
        return released;
    }

    synchronized void release() {
        released = wanted;
        super.setShouldRunPopRevive(wanted);
    }
}
