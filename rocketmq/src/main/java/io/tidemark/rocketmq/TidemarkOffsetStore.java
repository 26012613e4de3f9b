package io.tidemark.rocketmq;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.consumer.store.ReadOffsetType;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link OffsetStore} that keeps a RocketMQ consumer's offsets in Tidemark instead of in its brokers. It supports
 * {@code DefaultMQPushConsumer}, {@code DefaultLitePullConsumer} and {@code DefaultMQPullConsumer} in clustering mode.
 * Give each consumer its own store before starting it. The stores may share one client, which the application closes
 * after the consumers.
 *
 * <pre>{@code
 * try (TidemarkClient client = TidemarkClient.builder().servers("tm1:10911", "tm2:10911", "tm3:10911")
 *         .resendUnknown(true) // a consumer is the only writer of its queues' offsets
 *         .build()) {
 *     DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("billing");
 *     consumer.setNamesrvAddr("ns1:9876");
 *     consumer.setOffsetStore(new TidemarkOffsetStore(client, "billing"));
 *     consumer.setAwaitTerminationMillisWhenShutdown(10_000); // also commits the messages in progress
 *     consumer.subscribe("orders", "*");
 *     consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
 *         messages.forEach(this::bill);
 *         return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
 *     });
 *     consumer.start();
 *     stopSignal.await();
 *     consumer.shutdown();
 * }
 * }</pre>
 *
 * <pre>{@code
 * DefaultLitePullConsumer consumer = new DefaultLitePullConsumer("billing");
 * consumer.setNamesrvAddr("ns1:9876");
 * consumer.setOffsetStore(new TidemarkOffsetStore(client, "billing"));
 * consumer.setAutoCommit(false);
 * consumer.subscribe("orders", "*");
 * consumer.start();
 * while (!stopped) {
 *     consumer.poll().forEach(this::bill);
 *     consumer.commit(); // sent within 5 s, or at the shutdown
 * }
 * consumer.shutdown();
 * }</pre>
 *
 * <pre>{@code
 * DefaultMQPullConsumer consumer = new DefaultMQPullConsumer("billing");
 * consumer.setNamesrvAddr("ns1:9876");
 * consumer.setOffsetStore(new TidemarkOffsetStore(client, "billing"));
 * consumer.start();
 * for (MessageQueue queue : consumer.fetchSubscribeMessageQueues("orders")) {
 *     long offset = consumer.fetchConsumeOffset(queue, true);
 *     if (offset < -1) {
 *         continue; // the read failed; -1 means that the group has never read this queue
 *     }
 *     PullResult result = consumer.pull(queue, "*", Math.max(0, offset), 32);
 *     if (result.getPullStatus() == PullStatus.FOUND) {
 *         result.getMsgFoundList().forEach(this::bill);
 *     }
 *     consumer.updateConsumeOffset(queue, result.getNextBeginOffset());
 *     consumer.getOffsetStore().updateConsumeOffsetToBroker( // waits
 *             consumer.queueWithNamespace(queue), result.getNextBeginOffset(), false);
 * }
 * consumer.shutdown();
 * }</pre>
 *
 * <p>A namespace is a prefix of the consumer's group and topics. RocketMQ's clients add it to topics themselves, but
 * omit it from the queues that they return, so call {@code queueWithNamespace} on a queue before passing it to the
 * store directly. Pass the group as {@code NamespaceUtil.wrapNamespace("namespace", "billing")}.
 *
 * <p>It differs from RocketMQ's own {@code RemoteBrokerOffsetStore} as follows. An acknowledged offset is not sent
 * again, except during the first minute after a queue is acquired. An unacknowledged offset is sent again at the next
 * persist. A periodic persist never waits for Tidemark. Releasing a queue waits for its last commit, up to the client's
 * deadline. The consumer's shutdown waits for the last commits of all queues, up to the constructor's
 * {@code shutdownWait}. Offsets that are still uncommitted then are logged as warnings.
 *
 * <p>The store also reaches the brokers, through its consumer's connections. It writes every persisted offset to the
 * broker oneway, so that RocketMQ's tools report the right lag. It resumes at the broker's offset if Tidemark has none
 * or is unreachable, or if the broker's is newer, as after a reset with {@code mqadmin}. It never resumes beyond a
 * queue's end. It re-reads messages that replaced consumed ones, after a topic was re-created or a broker lost the tail
 * of its log.
 *
 * <p>With a consumer in broadcasting mode, every method that loads, reads or commits throws an
 * {@link IllegalStateException}.
 *
 * <p>Thread-safe. The store keeps its queues' offsets in memory. Its only thread is a daemon that ends when it is idle.
 */
public final class TidemarkOffsetStore implements OffsetStore {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    /** Twice the client's default deadline, so that a commit with an unknown outcome can be retried once. */
    private static final Duration SHUTDOWN_WAIT = Duration.ofSeconds(10);

    /**
     * Maximum wait for the last commit of a released queue. The client's deadline normally ends the wait much earlier.
     * This limit keeps RocketMQ's rebalancing from hanging if the application blocks the client's callback thread.
     */
    private static final Duration HANDOVER_WAIT = Duration.ofMinutes(1);

    /**
     * How long a queue's former owner may still commit. RocketMQ's clients rebalance every 20 s, and the last commit
     * may take as long as the client's deadline.
     */
    private static final Duration LATENESS = Duration.ofMinutes(1);

    /** Result of a failed read. RocketMQ's consumers retry after any result below -1. */
    private static final long ERROR = -2;

    private static final long BAD_ARGUMENT = -3;

    private final String group;
    private final BooleanSupplier shuttingDown;
    private final LocalOffsets offsets = new LocalOffsets();
    private final CommitsInFlight inFlight;
    private final QueueCommits commits;
    private final FinalPersist finalPersist;
    private final ResumePolicy resumePolicy;
    private final BrokerCopy brokerCopy;
    private final BrokerLookup consumers;

    /** Set by the consumer's shutdown. Later progress is not committed. */
    private volatile boolean ended;

    private final AtomicBoolean warnedOfLateOffset = new AtomicBoolean();

    /**
     * Creates a store for one consumer of this group.
     *
     * @param client must stay open until the consumer is shut down; the store does not close it
     * @param group the consumer's group, with its namespace if it has one
     * @throws InvalidPositionException when the group's name breaks RocketMQ's rules
     */
    public TidemarkOffsetStore(TidemarkClient client, String group) {
        this(client, group, SHUTDOWN_WAIT);
    }

    /**
     * As {@link #TidemarkOffsetStore(TidemarkClient, String)}.
     *
     * @param shutdownWait how long the consumer's shutdown may wait for its last commits (default: 10 s). It should
     *     exceed the client's deadline
     */
    public TidemarkOffsetStore(TidemarkClient client, String group, Duration shutdownWait) {
        this(
                new ClientOffsets(client),
                group,
                shutdownWait,
                LATENESS,
                ConsumerCalls::isShuttingDown,
                new BrokerLookup(group)::brokersOf,
                background());
    }

    /** Creates a store that reaches no broker. */
    TidemarkOffsetStore(
            ClusterOffsets cluster,
            String group,
            Duration shutdownWait,
            Duration lateness,
            BooleanSupplier shuttingDown) {
        this(cluster, group, shutdownWait, lateness, shuttingDown, store -> Optional.empty(), Runnable::run);
    }

    TidemarkOffsetStore(
            ClusterOffsets cluster,
            String group,
            Duration shutdownWait,
            Duration lateness,
            BooleanSupplier shuttingDown,
            Function<OffsetStore, Optional<OffsetsAtBrokers>> brokerLookup,
            Executor background) {
        this.group = RowKey.requireGroup(group);
        this.shuttingDown = shuttingDown;
        this.inFlight = new CommitsInFlight(HANDOVER_WAIT);
        this.consumers = new BrokerLookup(group);
        Supplier<Optional<OffsetsAtBrokers>> brokers = () -> brokerLookup.apply(this);
        this.resumePolicy = new ResumePolicy(group, cluster, brokers);
        this.brokerCopy = new BrokerCopy(group, brokers, background);
        this.commits = new QueueCommits(group, cluster, offsets, inFlight, this::acknowledged, lateness);
        this.finalPersist = new FinalPersist(group, offsets, inFlight, commits, shutdownWait);
    }

    /** RocketMQ never closes a store, so the thread must end by itself. */
    private static Executor background() {
        return new ThreadPoolExecutor(0, 1, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "tidemark-baselines");
            thread.setDaemon(true);
            return thread;
        });
    }

    private void acknowledged(MessageQueue mq, long offset) {
        resumePolicy.committed(mq);
        brokerCopy.acknowledged(mq, offset);
    }

    /** Clears the in-memory offsets. RocketMQ calls this when a consumer starts. */
    @Override
    public void load() {
        consumers.requireClusteringAtStart(this);
        if (offsets.size() > 0) {
            LOG.warn(
                    "group={}: a consumer is starting with another consumer's store, whose in-memory "
                            + "offsets are discarded: {}. Each consumer needs a store of its own",
                    group,
                    offsets.copy(null));
            offsets.clear();
        }
        ended = false;
        warnedOfLateOffset.set(false);
    }

    @Override
    public void updateOffset(@Nullable MessageQueue mq, long offset, boolean increaseOnly) {
        if (mq == null || isNegative(mq, offset)) {
            return;
        }
        offsets.update(mq, offset, increaseOnly);
        if (ended && warnedOfLateOffset.compareAndSet(false, true)) {
            LOG.warn(
                    "group={} {}: consumed up to offset={} after the last commit of the consumer's "
                            + "shutdown, so it will be consumed again; let the shutdown wait for messages in "
                            + "progress (setAwaitTerminationMillisWhenShutdown)",
                    group,
                    mq,
                    offset);
        }
    }

    @Override
    public void updateAndFreezeOffset(@Nullable MessageQueue mq, long offset) {
        if (mq != null && !isNegative(mq, offset)) {
            offsets.freeze(mq, offset);
        }
    }

    /**
     * Returns the offset at which the consumer resumes. If a reset holds the position, the next persist ends the hold.
     *
     * @return 0 or more for an offset; -1 if neither Tidemark nor the broker has one, or if a memory-only read finds
     *     none; -2 if a read from either failed; -3 if an argument is null or a name breaks RocketMQ's rules
     */
    @Override
    public long readOffset(@Nullable MessageQueue mq, @Nullable ReadOffsetType type) {
        if (mq == null || type == null) {
            return BAD_ARGUMENT;
        }
        return switch (type) {
            case READ_FROM_MEMORY -> offsets.offset(mq);
            case MEMORY_FIRST_THEN_STORE -> {
                long offset = offsets.offset(mq);
                yield offset == QueueOffset.NONE ? takeOver(mq) : offset;
            }
            case READ_FROM_STORE -> takeOver(mq);
        };
    }

    /**
     * Sends the offsets that Tidemark does not have, copies all offsets to the brokers, and forgets queues that are not named.
     * In a queue's first minute an unchanged offset is sent too, because a late commit of the former owner may have
     * overwritten it. Waits for Tidemark only during the consumer's shutdown.
     */
    @Override
    public void persistAll(@Nullable Set<MessageQueue> mqs) {
        consumers.requireClustering(this);
        Set<MessageQueue> kept = mqs == null ? Set.of() : mqs;
        offsets.own(kept);
        Map<MessageQueue, Long> persisted = kept.isEmpty() ? Map.of() : offsets.persistedBy(kept);
        if (shuttingDown.getAsBoolean()) {
            finalPersist.run(kept);
            ended = true;
        } else if (kept.isEmpty()) {
            // Another consumer may advance these queues for any length of time before the next persist that sends.
            offsets.forEach((mq, queue) -> queue.disown());
        } else {
            commits.persistAll(kept, true);
        }
        brokerCopy.write(persisted);
    }

    @Override
    public void persist(@Nullable MessageQueue mq) {
        consumers.requireClustering(this);
        if (mq != null) {
            commits.persist(mq);
            QueueOffset queue = offsets.get(mq);
            long offset = queue == null ? QueueOffset.NONE : queue.effectiveOffset();
            if (offset != QueueOffset.NONE) {
                brokerCopy.write(Map.of(mq, offset));
            }
        }
    }

    /**
     * Forgets a released queue and waits for its last commit. RocketMQ's rebalancing persists the queue right before
     * this call, and lets another consumer acquire it right after.
     */
    @Override
    public void removeOffset(@Nullable MessageQueue mq) {
        QueueOffset queue = mq == null ? null : offsets.remove(mq);
        if (mq == null || queue == null) {
            return;
        }
        if (queue.losesCommit()) {
            LOG.warn(
                    "group={} {}: the queue was released, but its last offset={} was not committed: {}",
                    group,
                    mq,
                    queue.offset(),
                    queue.failure().map(Throwable::toString).orElse("no persist was requested"));
        }
        commits.awaitLast(mq, queue);
    }

    @Override
    public Map<MessageQueue, Long> cloneOffsetTable(@Nullable String topic) {
        return offsets.copy(topic);
    }

    /**
     * Commits an offset directly and leaves the in-memory offset unchanged. Unless this commit fails, the in-memory
     * offset is not sent until it changes.
     *
     * @param isOneway whether to return at once instead of waiting for the cluster's acknowledgement
     * @throws MQClientException if the commit failed or its outcome is unknown; the cause says which
     */
    @Override
    public void updateConsumeOffsetToBroker(@Nullable MessageQueue mq, long offset, boolean isOneway)
            throws MQClientException, InterruptedException {
        consumers.requireClustering(this);
        if (mq == null || offset < 0) {
            throw new MQClientException("mq=" + mq + " offset=" + offset + ", expected a queue and 0 or more", null);
        }
        CompletableFuture<Optional<Throwable>> end = commits.send(mq, offsets.get(mq), offset);
        brokerCopy.write(Map.of(mq, offset));
        if (isOneway) {
            CompletableFuture<Void> unused = end.thenAccept(failure -> failure.ifPresent(why ->
                    LOG.warn("group={} {}: offset={} was not committed: {}", group, mq, offset, why.toString())));
            return;
        }
        Optional<Throwable> failure = CommitsInFlight.await(end);
        if (failure.isPresent()) {
            throw new MQClientException(
                    "group=" + group + " " + mq + ": offset=" + offset + " was not committed", failure.get());
        }
    }

    /** Reads the offset to resume at, after this store's own commits of the queue have completed. */
    private long takeOver(MessageQueue mq) {
        consumers.requireClustering(this);
        PositionKey key;
        try {
            key = commits.key(mq);
        } catch (InvalidPositionException e) {
            LOG.warn("group={} {}: invalid name, cannot read its offset: {}", group, mq, e.getMessage());
            return BAD_ARGUMENT;
        }
        QueueOffset reading = offsets.beginRead(mq);
        ResumePoint found = ResumePoint.NONE;
        try {
            if (!inFlight.await(mq)) {
                LOG.warn("group={} {}: cannot read its offset while its last commit is in flight", group, mq);
                return ERROR;
            }
            found = resumePolicy.choose(mq, key);
            brokerCopy.resumed(mq, found);
        } catch (TidemarkException | MQClientException | BrokerLookup.UnknownConsumerException e) {
            LOG.warn("group={} {}: cannot read its offset at the moment: {}", group, mq, e.toString());
            return ERROR;
        } catch (RuntimeException | LinkageError e) {
            // Report any failure as an error, so that the consumer does not mistake the queue for a new one.
            LOG.warn("group={} {}: cannot read its offset at the moment", group, mq, e);
            return ERROR;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            LOG.warn("group={} {}: interrupted while reading its offset", group, mq);
            return ERROR;
        } finally {
            offsets.endRead(mq, reading, found);
        }
        if (found.origin() == ResumePoint.Origin.CORRECTED) {
            persist(mq);
        }
        return found.offset();
    }

    private boolean isNegative(MessageQueue mq, long offset) {
        if (offset < 0) {
            LOG.warn("group={} {}: offset={} is ignored, expected 0 or more", group, mq, offset);
        }
        return offset < 0;
    }
}
