package io.tidemark.broker.host.dledger;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;

/**
 * Makes a DLedger member's queue files end at the committed position, where RocketMQ's dispatcher starts. Runs once, after the store
 * has loaded and before it starts.
 *
 * <p>The crash recovery indexes the last log files, with their uncommitted tail. It may then cut the queues at an end that leaves out
 * DLedger's headers. The file {@code abort} stays until a clean stop, so the next start repeats an interrupted repair.
 */
final class QueueRepair {
    final boolean rebuilds;

    private final DledgerStore log;
    private final Set<ConsumeQueueInterface> emptied = new HashSet<>();
    private long indexed;

    QueueRepair(DledgerStore log) {
        this.log = log;
        // RocketMQ's own rebuild would prefer a deleted topic's messages to its successor's, and schedule timer
        // messages twice.
        this.rebuilds =
                log.beganWithoutQueues && log.store.getMessageStoreConfig().isRecheckReputOffsetFromCq();
    }

    /** Whether the store has crashed, or an operator rebuilds its queues. */
    boolean isNeeded() {
        return !log.usesRocksDb && (log.hasCrashed || rebuilds);
    }

    /** Repairs a store that needs it. Returns the number of messages that it indexed. */
    long run() throws IOException {
        long end = log.queues().stream().mapToLong(this::trim).max().orElse(0);
        log.read(end, this::index);
        // The rebuild may be meant to rescue a topic that was deleted by mistake.
        Set<String> rescued = rebuilds ? log.undeleteUnusedTopics() : Collections.emptySet();
        if (!rescued.isEmpty()) {
            log.read(0, message -> {
                if (rescued.contains(message.getTopic())) {
                    index(message);
                }
            });
        }
        for (ConsumeQueueInterface queue : log.queues()) {
            eraseCutEntries(queue);
        }
        log.store.recoverTopicQueueTable();
        return indexed;
    }

    /** Removes the uncommitted or deleted messages that the recovery has indexed. Returns how far the queue had indexed the log. */
    private long trim(ConsumeQueueInterface queue) {
        long end = DledgerStore.end(queue);
        long committed = log.store.getConfirmOffset();
        long deleted = log.deletedBefore(queue.getTopic());
        if (end > 0 && end <= deleted) {
            queue.destroy();
        } else if (end > committed && committed >= deleted && committed > log.store.getMinPhyOffset()) {
            // A new leader may give these offsets to other messages. Otherwise the dispatcher indexes them again.
            queue.truncateDirtyLogicFiles(committed);
            end = DledgerStore.end(queue);
        }
        if (DledgerStore.end(queue) == 0) {
            emptied.add(queue);
            if (queue.getMaxPhysicOffset() == Integer.MAX_VALUE) {
                // The cut has taken a placeholder for a message of 2 GiB, so the queue would ignore all before that.
                queue.destroy();
            }
        }
        return end;
    }

    private void index(DispatchRequest message) {
        ConsumeQueueInterface queue = log.queueOf(message);
        if (log.hasCrashed && message.getConsumeQueueOffset() == 0 && queue != null && emptied.contains(queue)) {
            // The topic may have been deleted and created again while the broker ran without the plug-in.
            indexed -= queue.getMessageTotalInQueue();
            queue.destroy();
        }
        try {
            log.store.doDispatch(message);
        } catch (Exception e) { // the checked exception is a class of RocksDB
            throw new IllegalStateException("cannot index the message at position=" + message.getCommitLogOffset(), e);
        }
        indexed++;
    }

    /** RocketMQ cuts a queue only in memory, so the next start would find the entries again. */
    private static void eraseCutEntries(ConsumeQueueInterface queue) throws IOException {
        MappedFile file = DledgerStore.files(queue).getLastMappedFile();
        if (file == null) {
            return;
        }
        ByteBuffer entries = file.sliceByteBuffer();
        int end = file.getWrotePosition();
        while (end < entries.limit() && entries.getInt(end + Long.BYTES) != 0) { // a position, then a size
            end += queue.getUnitSize();
        }
        for (ByteBuffer zeros = ByteBuffer.allocate(end - file.getWrotePosition()); zeros.hasRemaining(); ) {
            file.getFileChannel().write(zeros, end - zeros.remaining());
        }
    }
}
