package io.tidemark.broker.host;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopReviveService;

/**
 * RocketMQ's thread for one revive queue, whose start as a master's service can be postponed. Its first pass may begin at once, and
 * reads its offset only then. It is never paused later, because a pass that is stopped and resumed can skip a retry.
 */
final class HeldReviveService extends PopReviveService {
    private boolean holds;

    /** Whether the broker wants the passes to run. */
    private boolean wanted;

    private boolean released;

    HeldReviveService(BrokerController controller, String topic, int queueId) {
        super(controller, topic, queueId);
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
