package io.tidemark.broker.host.dledger;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.settings.LineFile;
import java.io.File;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.Nullable;

/** The messages of a DLedger member's log that belong in its queues: those that are committed and not deleted. Thread-safe. */
final class DledgerStore {
    /*
     * tidemark.deleted has a line TOPIC POSITION HASH for each topic that was deleted on a DLedger member: the end of the log at that
     * time, and a hash of the 128 bytes before it.
     *
     * tidemark.checked is lock=MILLIS queues=BYTES while a DLedger member finds its queues intact: that file's time, and their size. If
     * both still match, a clean start scans only the log beyond the queues.
     */

    /** Less than the smallest entry of the log. */
    private static final int HASHED_BYTES = 128;

    final DefaultMessageStore store;
    final boolean usesRocksDb;
    final boolean beganWithoutQueues;
    final boolean hasCrashed;

    /** Whether the previous process had found each message in its queue, and has left these files in a clean stop. Never with RocksDB. */
    final boolean wasIntact;

    /** The end of the log at each topic's last deletion. The topic table cannot tell a deleted topic from one not copied yet. */
    private final Map<String, Long> deletions = new ConcurrentHashMap<>();

    private final LineFile deletionFile;
    private final LineFile checkFile;
    private List<String> recorded = Collections.emptyList();
    private long recordedLogEnd;

    DledgerStore(DefaultMessageStore store, Consumer<String> warnings) {
        this.store = store;
        this.usesRocksDb = store.getMessageStoreConfig().isEnableRocksDBStore()
                || Symbol.DOUBLE_QUEUES.isTrue(store.getMessageStoreConfig());
        this.beganWithoutQueues = Arrays.equals(file("consumequeue").list(), new String[0]);
        this.hasCrashed = file("abort").exists();
        this.checkFile =
                new LineFile(file("tidemark.checked").toPath(), "the start reads the log's last files", warnings);
        this.wasIntact = !hasCrashed
                && !beganWithoutQueues
                && !usesRocksDb
                && checkFile.read(1).equals(fingerprint());
        this.deletionFile = new LineFile(file("tidemark.deleted").toPath(), "deleted messages can return", warnings);
        for (String line : deletionFile.read(Integer.MAX_VALUE)) {
            String[] fields = line.split(" ", -1);
            if (line.matches("\\S+ \\d{1,18} -?\\d+") && line.equals(line(fields[0], Long.parseLong(fields[1])))) {
                deletions.put(fields[0], Long.parseLong(fields[1]));
            }
        }
    }

    File file(String name) {
        return new File(store.getMessageStoreConfig().getStorePathRootDir(), name);
    }

    /**
     * RocketMQ writes its lock file at each start, after the plug-in's installation, so that file's time also shows a start without
     * the jar. The size of the queues' files shows that one has gone.
     */
    private List<String> fingerprint() {
        long bytes =
                queues().stream().mapToLong(ConsumeQueueInterface::getTotalSize).sum();
        return Collections.singletonList("lock=" + file("lock").lastModified() + " queues=" + bytes);
    }

    synchronized void recordCheck(boolean isIntact) {
        long logEnd = isIntact ? store.getConfirmOffset() : -1;
        if (logEnd != recordedLogEnd) { // an idle broker reads no queue
            recordedLogEnd = logEnd;
            List<String> lines = isIntact ? fingerprint() : Collections.emptyList();
            if (!lines.equals(recorded)) {
                recorded = lines;
                checkFile.write(lines);
            }
        }
    }

    /** Forgets the deletion of each topic that has no queue, and returns those topics. */
    synchronized Set<String> undeleteUnusedTopics() {
        Set<String> unused = new HashSet<>(deletions.keySet());
        queues().stream()
                .filter(queue -> queue.getMaxOffsetInQueue() > 0)
                .forEach(queue -> unused.remove(queue.getTopic()));
        deletions.keySet().removeAll(unused);
        recordDeletion(Collections.emptySet(), 0);
        return unused;
    }

    synchronized void recordDeletion(Set<String> topics, long logEnd) {
        topics.forEach(topic -> deletions.put(topic, logEnd));
        deletionFile.write(deletions.keySet().stream()
                .map(topic -> line(topic, deletedBefore(topic)))
                .collect(Collectors.toList()));
    }

    /** The line has a hash of the bytes before the position, so it ends when they expire, and means nothing for another log. */
    private String line(String topic, long position) {
        SelectMappedBufferResult bytes = store.selectOneMessageByOffset(position - HASHED_BYTES, HASHED_BYTES);
        return RocketMqLog.read(bytes, "", hashed -> topic + " " + position + " " + hashed.hashCode());
    }

    long deletedBefore(String topic) {
        return deletions.getOrDefault(topic, 0L);
    }

    List<ConsumeQueueInterface> queues() {
        return store.getConsumeQueueTable().values().stream()
                .flatMap(topic -> topic.values().stream())
                .collect(Collectors.toList());
    }

    /** Returns a message's queue without creating it. With RocksDB, a queue is only a view. */
    @Nullable
    ConsumeQueueInterface queueOf(DispatchRequest message) {
        if (usesRocksDb) {
            return store.findConsumeQueue(message.getTopic(), message.getQueueId());
        }
        Map<Integer, ConsumeQueueInterface> topic = store.getConsumeQueueTable().get(message.getTopic());
        return topic == null ? null : topic.get(message.getQueueId());
    }

    /** RocketMQ stores a message with either of these flags under the offset 0, and gives it no entry. */
    static boolean isQueued(DispatchRequest message) {
        int type = MessageSysFlag.getTransactionValue(message.getSysFlag());
        return type != MessageSysFlag.TRANSACTION_PREPARED_TYPE && type != MessageSysFlag.TRANSACTION_ROLLBACK_TYPE;
    }

    /** Returns an entry, or null. A queue that begins late has placeholders before its first entry. */
    static @Nullable CqUnit entry(@Nullable ConsumeQueueInterface queue, long offset) {
        CqUnit entry = queue == null || offset < 0 || offset >= queue.getMaxOffsetInQueue() ? null : queue.get(offset);
        return entry == null || entry.getSize() == Integer.MAX_VALUE ? null : entry;
    }

    static MappedFileQueue files(ConsumeQueueInterface queue) {
        return (MappedFileQueue) Symbol.QUEUE_FILES.get(queue);
    }

    /** Returns how far a queue has indexed the log. Reads the last entry, because an emptied queue reports the position of the cut. */
    static long end(ConsumeQueueInterface queue) {
        CqUnit last = entry(queue, queue.getMaxOffsetInQueue() - 1);
        return last == null ? 0 : last.getPos() + last.getSize();
    }

    /** Reads the messages from the start of a log entry on, without their bodies. */
    void read(long from, Consumer<DispatchRequest> reader) {
        for (long position = Math.max(from, store.getMinPhyOffset()); position < store.getConfirmOffset(); ) {
            SelectMappedBufferResult bytes = store.getCommitLog().getData(position);
            DispatchRequest message = null;
            if (bytes != null) {
                message = store.getCommitLog().checkMessageAndReturnSize(bytes.getByteBuffer(), false, false, false);
                bytes.release();
            }
            if (message == null || !message.isSuccess()) {
                throw new IllegalStateException("the log has no readable entry at position=" + position);
            }
            // Only the buffer's size includes DLedger's header. A size of 0 ends a file.
            int size = Math.max(message.getBufferSize(), message.getMsgSize());
            if (size > 0 && isQueued(message) && position >= deletedBefore(message.getTopic())) {
                reader.accept(message);
            }
            position = size > 0 ? position + size : store.getCommitLog().rollNextFile(position);
        }
    }
}
