package io.tidemark.broker.host.dledger;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.replica.Gap;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.UncoveredKind;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.Nullable;

/** Runs the {@link QueueRepair} and the {@link QueueCheck} in a broker, and reports their results. Needs RocketMQ 5.2.0. Thread-safe. */
public final class DledgerQueues {
    private final BrokerController controller;
    private final DledgerStore log;
    private final QueueCheck check;
    private final PluginLog logger;
    private long saved;
    private long missing;
    private volatile @Nullable Throwable failure;

    public DledgerQueues(BrokerController controller, boolean observes, Hooks hooks, PluginLog logger)
            throws IOException {
        DefaultMessageStore store = RocketMqLog.storeOf(controller);
        this.controller = controller;
        this.logger = logger;
        this.log = new DledgerStore(store, logger::warn);
        this.check = new QueueCheck(
                log,
                topic -> TopicValidator.isSystemTopic(topic)
                        || controller.getTopicConfigManager().selectTopicConfig(topic) != null);
        // RocketMQ takes this lock only later. Closing a second channel of the file would release the process's locks.
        try (FileLock lock =
                ((RandomAccessFile) Symbol.LOCK_FILE.get(store)).getChannel().tryLock(0, 1, false)) {
            if (lock == null) {
                throw new IOException("another process has locked " + log.file("lock") + "; run one broker on a store");
            }
            repairAndCheck(observes);
        }
        recordDeletions(
                hooks,
                RequestCode.DELETE_TOPIC_IN_BROKER,
                RequestCode.DELETE_TOPIC_IN_BROKER_LIST,
                RequestCode.CLEAN_UNUSED_TOPIC);
        if (!log.usesRocksDb) { // which indexes asynchronously
            hooks.dispatchLast(store, message -> {
                try {
                    check.check(message);
                } catch (RuntimeException | Error e) {
                    fail(e);
                }
            });
        }
    }

    private void repairAndCheck(boolean observes) {
        try {
            QueueRepair repair = new QueueRepair(log);
            if (!observes && repair.isNeeded()) {
                long indexed = repair.run();
                saved = repair.rebuilds ? 0 : indexed; // RocketMQ's own rebuild would index them too
                // These services have lowered their offsets to the short queues, and would deliver messages twice.
                controller.getScheduleMessageService().load();
                if (controller.getTimerMessageStore() != null) {
                    TimerOffset.restore(controller.getTimerMessageStore(), log);
                }
            }
            missing = check.checkStore();
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
    }

    private void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
            logger.error("cannot repair or check the queues, so this replica counts as damaged", cause);
        }
    }

    private void recordDeletions(Hooks hooks, int... codes) {
        for (int code : codes) {
            StockProcessor.of(controller, code)
                    .forEach(stock -> stock.wrap(hooks, (connection, request) -> {
                        Set<String> topics =
                                new HashSet<>(log.store.getConsumeQueueTable().keySet());
                        long logEnd = log.store.getConfirmOffset();
                        try {
                            return stock.processor.processRequest(connection, request);
                        } finally {
                            topics.removeIf(log.store.getConsumeQueueTable()::containsKey);
                            hooks.guard.run("deleted topics", () -> log.recordDeletion(topics, logEnd));
                        }
                    }));
        }
    }

    /** Passes the kind and the text of each result of the start to the history. */
    public void recordIn(BiConsumer<String, String> history) {
        String facts = " (member=" + controller.getBrokerAddr() + " messages=";
        if (saved > 0) {
            history.accept(
                    "repaired-queues", "saved " + saved + " messages that the queues had lost" + facts + saved + ")");
        }
        if (missing > 0) {
            history.accept("damaged-queues", missing + " messages are missing or misplaced" + facts + missing + ")");
        }
    }

    /** Whether another replica's progress may stand for messages that these queues lack. */
    public boolean proveNothing() {
        return areDamaged() || check.hasJustDroppedRetry();
    }

    private boolean areDamaged() {
        return failure != null || !check.damagedTopics().isEmpty();
    }

    /** Must be called by one thread, and only while the broker runs. */
    public Forecast amend(Forecast forecast) {
        log.recordCheck(!areDamaged() && check.topicsWithReusedOffsets().isEmpty());
        if (!areDamaged()) {
            UncoveredKind reuse = Gap.REUSED_OFFSETS.found();
            return check.hasJustDroppedRetry()
                    ? forecast.unprotected(reuse.kind, reuse.description, reuse.remedy)
                    : forecast;
        }
        return forecast.unprotected(
                "damaged-queues",
                failure != null
                        ? "The plug-in cannot repair or check the queues (" + failure + ")."
                        : "The queues lack messages of the log, which the replica skips as leader. Topics: "
                                + String.join(", ", check.damagedTopics()) + ".",
                "Before it leads: stop it, delete consumequeue and abort from its store, and start it once with"
                        + " recheckReputOffsetFromCq=true. Read docs/reference/rocketmq-bugs.md first.");
    }

    public void addGaps(List<UncoveredKind> found) {
        if (log.usesRocksDb) {
            found.add(Gap.ROCKSDB_QUEUES.found());
        }
        check.topicsWithReusedOffsets().stream()
                .findFirst()
                .ifPresent(topic -> found.add(Gap.REUSED_OFFSETS.found("One such topic is " + topic + ".")));
    }
}
