package io.tidemark.rocketmq;

import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.client.consumer.PullStatus;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.consumer.store.RemoteBrokerOffsetStore;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.impl.consumer.DefaultLitePullConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPullConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.MQConsumerInner;
import org.apache.rocketmq.client.impl.consumer.PullAPIWrapper;
import org.apache.rocketmq.client.impl.consumer.PullResultExt;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.filter.ExpressionType;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;

/**
 * The brokers as a consumer reaches them: with its routes, connections, TLS settings and credentials. Must not link to
 * RocketMQ's protocol classes, which 5.1 moved to another package; their constants are inlined.
 */
record ConsumerBrokers(MQClientInstance instance, String group) implements OffsetsAtBrokers {

    /**
     * Added to a queue's id to name the entry of its baseline. No topic has that many queues, so RocketMQ's tools ignore
     * the entry, and so do Tidemark's import and broker plug-in.
     */
    private static final int BASELINE_QUEUE_IDS = 1_000_000_000;

    @Override
    public long offset(MessageQueue mq) throws MQClientException {
        try {
            // The public readOffset hides the cause, and in version 4 reports any error of the broker as "no offset".
            Method fetch =
                    RemoteBrokerOffsetStore.class.getDeclaredMethod("fetchConsumeOffsetFromBroker", MessageQueue.class);
            fetch.setAccessible(true);
            return (Long) fetch.invoke(stockStore(), mq);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof MQBrokerException response
                    && response.getResponseCode() == ResponseCode.QUERY_NOT_FOUND) {
                return QueueOffset.NONE;
            }
            throw failed("the group's offset", mq, e);
        }
    }

    /** The entry has the baseline plus 1, because a broker may return 0 for a missing entry. */
    @Override
    public long baseline(MessageQueue mq) throws MQClientException {
        try {
            return isLogical(mq) ? QueueOffset.NONE : Math.max(offset(baselineOf(mq)) - 1, QueueOffset.NONE);
        } catch (MQClientException e) {
            if (e.getCause() instanceof MQBrokerException) {
                return QueueOffset.NONE; // a hosted broker may reject a queue id that the topic lacks
            }
            throw e;
        }
    }

    @Override
    public void commitBaseline(MessageQueue mq, long offset) throws MQClientException, InterruptedException {
        if (!isLogical(mq)) {
            commit(baselineOf(mq), offset + 1);
        }
    }

    private static MessageQueue baselineOf(MessageQueue mq) {
        return new MessageQueue(mq.getTopic(), mq.getBrokerName(), BASELINE_QUEUE_IDS + mq.getQueueId());
    }

    /** Returns whether the queue is of a static topic, whose brokers accept only the ids of mapped queues. */
    private static boolean isLogical(MessageQueue mq) {
        return mq.getBrokerName().startsWith(MixAll.LOGICAL_QUEUE_MOCK_BROKER_PREFIX);
    }

    @Override
    public long start(MessageQueue mq) throws MQClientException {
        return instance.getMQAdminImpl().minOffset(mq);
    }

    @Override
    public long end(MessageQueue mq) throws MQClientException {
        return instance.getMQAdminImpl().maxOffset(mq);
    }

    @Override
    public long offsetAt(MessageQueue mq, long timeMillis) throws MQClientException {
        return instance.getMQAdminImpl().searchOffset(mq, timeMillis);
    }

    @Override
    public Optional<Long> storeMillis(MessageQueue mq, long offset) throws MQClientException {
        PullAPIWrapper pulls = new PullAPIWrapper(instance, group, false);
        PullResult result;
        try {
            result = pulls.pullKernelImpl(
                    mq,
                    SubscriptionData.SUB_ALL,
                    ExpressionType.TAG,
                    /* subVersion= */ 0,
                    offset,
                    /* maxNums= */ 1,
                    PullSysFlag.buildSysFlag(
                            /* commitOffset= */ false,
                            /* suspend= */ false,
                            /* subscription= */ true,
                            /* classFilter= */ false),
                    /* commitOffset= */ 0,
                    /* brokerSuspendMaxTimeMillis= */ 0,
                    instance.getMQAdminImpl().getTimeoutMillis(),
                    CommunicationMode.SYNC,
                    null);
        } catch (RemotingException | MQBrokerException e) {
            throw new MQClientException("cannot pull offset=" + offset + " of " + mq + ": " + e, e);
        } catch (InterruptedException e) {
            throw interrupted(mq, e);
        }
        if (result.getPullStatus() == PullStatus.OFFSET_ILLEGAL) {
            return Optional.empty();
        }
        List<MessageExt> found = result.getPullStatus() == PullStatus.FOUND
                ? MessageDecoder.decodes(ByteBuffer.wrap(((PullResultExt) result).getMessageBinary()))
                : List.of();
        if (found.isEmpty()) {
            throw new MQClientException(
                    "the pull of offset=" + offset + " of " + mq + " returned no message: " + result.getPullStatus(),
                    null);
        }
        return Optional.of(found.get(0).getStoreTimestamp());
    }

    @Override
    public long firstStoreMillis(MessageQueue mq) throws MQClientException {
        return instance.getMQAdminImpl().earliestMsgStoreTime(mq);
    }

    @Override
    public Optional<Long> bootMillis(MessageQueue mq) throws MQClientException {
        // Only a static topic needs getBrokerNameFromMessageQueue. Version 4 has neither.
        String name = isLogical(mq) ? instance.getBrokerNameFromMessageQueue(mq) : mq.getBrokerName();
        String master = instance.findBrokerAddressInPublish(name);
        if (master == null) {
            throw new MQClientException("broker " + mq.getBrokerName() + " has no master", null);
        }
        try {
            Object statistics = MQClientAPIImpl.class
                    .getMethod("getBrokerRuntimeInfo", String.class, long.class)
                    .invoke(
                            instance.getMQClientAPIImpl(),
                            master,
                            instance.getMQAdminImpl().getTimeoutMillis());
            Map<?, ?> table =
                    (Map<?, ?>) statistics.getClass().getMethod("getTable").invoke(statistics);
            return Optional.ofNullable((String) table.get("bootTimestamp")).map(Long::valueOf);
        } catch (ReflectiveOperationException e) {
            throw failed("the statistics", mq, e);
        }
    }

    private static MQClientException failed(String what, MessageQueue mq, ReflectiveOperationException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        String message = "cannot read " + what + " from broker " + mq.getBrokerName() + ": " + cause;
        return cause instanceof InterruptedException i ? interrupted(mq, i) : new MQClientException(message, cause);
    }

    private static MQClientException interrupted(MessageQueue mq, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new MQClientException("interrupted while waiting for broker " + mq.getBrokerName(), cause);
    }

    /** Follows RocketMQ's {@code computePullFromWhere}. Loads the lite pull consumer last, because 4.5 lacks it. */
    @Override
    @SuppressWarnings("deprecation") // the pull consumer is deprecated, and still in use
    public boolean startsAtEnd(MessageQueue mq) {
        MQConsumerInner consumer = instance.selectConsumer(group);
        if (consumer == null || consumer instanceof DefaultMQPullConsumerImpl) {
            return false; // a pull consumer's application chooses its own start
        }
        ConsumeFromWhere where = consumer.consumeFromWhere();
        if (!(consumer instanceof DefaultMQPushConsumerImpl) && consumer instanceof DefaultLitePullConsumerImpl lite) {
            try {
                where = lite.getDefaultLitePullConsumer().getConsumeFromWhere(); // consumeFromWhere() ignores it
            } catch (NoSuchMethodError e) {
                return false; // 4.6.0 has no such setting, and never starts at the end
            }
        }
        boolean retryTopic = mq.getTopic().startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX);
        return switch (where) {
            case CONSUME_FROM_FIRST_OFFSET -> false;
            case CONSUME_FROM_TIMESTAMP -> retryTopic;
            default -> !retryTopic;
        };
    }

    @Override
    public void commit(MessageQueue mq, long offset) throws MQClientException, InterruptedException {
        try {
            stockStore().updateConsumeOffsetToBroker(mq, offset, true);
        } catch (RemotingException | MQBrokerException e) {
            throw new MQClientException("the commit to broker " + mq.getBrokerName() + " failed: " + e, e);
        }
    }

    /** Creates a store for one request, so that it caches no offsets. */
    private OffsetStore stockStore() {
        return new RemoteBrokerOffsetStore(instance, group);
    }
}
