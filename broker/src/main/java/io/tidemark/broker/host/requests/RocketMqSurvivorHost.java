package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.replication.HaReplication;
import io.tidemark.broker.lag.Queues;
import io.tidemark.broker.survivor.GroupQueue;
import io.tidemark.broker.survivor.HostBroker;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.store.config.BrokerRole;
import org.jspecify.annotations.Nullable;

/** The role, log and groups of a running broker, as far as they concern surviving consumers. */
public final class RocketMqSurvivorHost implements HostBroker {
    private final BrokerController controller;
    private final RocketMqLog log;
    private final Queues queues;
    private final boolean controllerMode;
    private final BooleanSupplier followsEndedPolls;
    private final BooleanSupplier continuesCleanStop;

    /** The pulls that wait for messages, by "topic@queueId". */
    private final Map<?, ?> longPolls;

    /** Null without an HA service. */
    private final @Nullable HaReplication slaves;

    public RocketMqSurvivorHost(
            BrokerController controller,
            RocketMqLog log,
            Queues queues,
            BooleanSupplier followsEndedPolls,
            BooleanSupplier continuesCleanStop) {
        this.continuesCleanStop = continuesCleanStop;
        this.followsEndedPolls = followsEndedPolls;
        this.longPolls = (Map<?, ?>) Symbol.LONG_POLLS.get(controller.getPullRequestHoldService());
        this.controller = controller;
        this.log = log;
        this.queues = queues;
        this.controllerMode = Symbol.CONTROLLER_MODE.isTrue(controller.getBrokerConfig());
        Object service = Symbol.HA_SERVICE.call(log.store);
        this.slaves = service == null ? null : new HaReplication(service);
    }

    /** Under a controller, the configured role means nothing until the store has an epoch. */
    @Override
    public boolean isMaster() {
        return controller.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE
                && (!controllerMode || log.store.getStateMachineVersion() != 0);
    }

    @Override
    public long logEnd() {
        return log.end();
    }

    /** An elected master delivers delayed messages at once, so its log may have grown already. */
    @Override
    public long epochStart() {
        Long epochStart = controllerMode && slaves != null ? slaves.epochStart() : null;
        return epochStart == null ? log.end() : epochStart;
    }

    @Override
    public boolean continuesCleanStop() {
        return continuesCleanStop.getAsBoolean();
    }

    @Override
    public boolean isDispatched(long logPosition) {
        return log.isDispatched(logPosition);
    }

    long queueStart(GroupQueue position) {
        return log.start(position.topic, position.queueId);
    }

    @Override
    public long queueEnd(GroupQueue position) {
        return exists(position) ? log.queueEnd(position.topic, position.queueId) : 0;
    }

    @Override
    public long clamp(GroupQueue position, long offset, long logPosition) {
        // Before 4.9.4, the broker sends this consumer to the queue's start. Any later offset could skip more.
        if (!exists(position) || log.restartsQueue(position.topic, position.queueId, offset)) {
            return offset;
        }
        return log.resumeAt(position.topic, position.queueId, offset, logPosition);
    }

    /** The store would create any queue that it is asked about. */
    private boolean exists(GroupQueue position) {
        return position.queueId >= 0 && position.queueId < queues.readable(position.topic);
    }

    @Override
    public long slaveEnd(long startMax) {
        boolean serves = slavesAcceptPulls() || !followsEndedPolls.getAsBoolean();
        return slaves == null || !serves ? NONE : slaves.acknowledgedEnd(startMax);
    }

    /**
     * The members under a controller take turns, so they are taken to have the same {@code slaveReadEnable}. A fixed slave may have
     * its own, and one of 4.9 serves pulls regardless.
     */
    private boolean slavesAcceptPulls() {
        return !controllerMode || controller.getBrokerConfig().isSlaveReadEnable();
    }

    @Override
    public void endLongPolls() {
        if (slavesAcceptPulls()) {
            return;
        }
        for (Object key : longPolls.keySet()) {
            String queue = key.toString();
            int at = queue.lastIndexOf('@');
            controller
                    .getPullRequestHoldService()
                    .notifyMessageArriving(
                            queue.substring(0, at), Integer.parseInt(queue.substring(at + 1)), Long.MAX_VALUE);
        }
    }

    @Override
    public boolean hasOffset(GroupQueue position) {
        return controller.getConsumerOffsetManager().queryOffset(position.group, position.topic, position.queueId) >= 0;
    }

    @Override
    public boolean isBroadcasting(String group) {
        ConsumerGroupInfo consumers = controller.getConsumerManager().getConsumerGroupInfo(group);
        return consumers != null
                && String.valueOf(Symbol.GROUP_MODEL.call(consumers)).equals("BROADCASTING");
    }

    @Override
    public boolean isLocked(GroupQueue position) {
        return queues.lockHolder(position.topic, position.group, position.queueId) != null;
    }
}
