package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.MemoryJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A broker's directory: its log, its offset files and the plug-in's files. The saved tables are never modified. */
final class Store {
    List<Message> log = new ArrayList<>();
    /** The number of messages that have left the broker's memory. */
    int readable;
    /** The number of messages on disk. */
    int flushed;

    @Nullable
    Tables file;

    @Nullable
    Tables backup;

    @Nullable
    Delays delayFile;

    @Nullable
    Delays delayBackup;

    /** Whether an operator has replaced a part of this store, or has started it without the jar, since the broker last saved its offsets. */
    boolean replaced;

    /** The digest of the file as a broker last saved it. */
    long savedDigest;

    /** Likewise, the offset in the delay file. */
    long savedDelays;

    final MemoryJournal standbyFile = new MemoryJournal();

    /** What the oracle expects of {@link #standbyFile}. A copy of the store owes nothing. */
    @Nullable
    SavedStandby standby;

    String record = "";
    boolean recordFollowsLastStart = true;
    /** Whether a broker without the current jar has started since the record was written. */
    boolean startedWithoutJar;

    /** The starts that have failed since the record was written. */
    int failedStarts;

    /**
     * Whether the store has had a master that had no time or no way to write to Tidemark, or any broker without the current jar, since
     * its last master that had. The log may then end with other messages than a slave's, and Tidemark cannot know.
     */
    boolean ranWithoutTidemark;

    /** Whether the store has had a slave since its last master that wrote to Tidemark. */
    boolean wasSlave;

    Store copy() {
        Store copy = new Store();
        copy.useLog(log.subList(0, readable));
        copy.replaced = true;
        copy.file = file;
        copy.backup = backup;
        copy.delayFile = delayFile;
        copy.delayBackup = delayBackup;
        copy.savedDigest = savedDigest;
        copy.savedDelays = savedDelays;
        copy.standbyFile.set(standbyFile.read());
        copy.record = record;
        copy.wasSlave = wasSlave;
        copy.failedStarts = failedStarts;
        copy.startedWithoutJar = startedWithoutJar;
        copy.recordFollowsLastStart = recordFollowsLastStart;
        copy.ranWithoutTidemark = ranWithoutTidemark;
        return copy;
    }

    void useLog(List<Message> messages) {
        log = new ArrayList<>(messages);
        readable = log.size();
        flushed = readable;
    }

    void truncate(int length) {
        log.subList(length, log.size()).clear();
        readable = Math.min(readable, length);
        flushed = Math.min(flushed, length);
    }

    void save(Tables tables) {
        backup = file == null ? backup : file;
        file = tables.copy();
        savedDigest = file.digest();
        replaced = false;
    }

    /** Returns what a starting broker loads. */
    Tables load() {
        return file != null ? file.copy() : backup != null ? backup.copy() : new Tables();
    }

    void saveDelays(Delays delays) {
        writeDelays(delays);
        savedDelays = delays.own();
    }

    void writeDelays(Delays delays) {
        delayBackup = delayFile == null ? delayBackup : delayFile;
        delayFile = delays;
    }

    Delays loadDelays() {
        return delayFile != null ? delayFile : Objects.requireNonNullElse(delayBackup, Delays.NONE);
    }

    /** Returns the messages of a queue that precede a log position. */
    List<Message> queue(String topic, int queueId, long cut) {
        List<Message> queue = new ArrayList<>();
        for (int i = 0; i < readable; i++) {
            Message message = log.get(i);
            if (message.topic().equals(topic) && message.queueId() == Message.TOPIC_DELETED) {
                queue.clear();
            } else if (i < cut
                    && message.queueId() == queueId
                    && message.topic().equals(topic)) {
                queue.add(message);
            }
        }
        return queue;
    }

    List<Message> queue(Position position) {
        return queue(position.topic(), position.queueId(), Long.MAX_VALUE);
    }

    @Nullable
    Message last() {
        return lastOf(log.size());
    }

    /** Returns the last of the log's first messages, which stands for all of them. Null stands for the empty log. */
    @Nullable
    Message lastOf(int length) {
        return length == 0 ? null : log.get(length - 1);
    }

    boolean has(@Nullable Message message) {
        return message == null
                || (message.index() < log.size() && log.get(message.index()).id() == message.id());
    }

    /** Whether offsets that were committed when the log ended with a message still mean the same. */
    boolean continues(@Nullable Message message) {
        return has(message) && !deletesTopicFrom(message == null ? 0 : message.index() + 1);
    }

    /** Returns the number of readable messages that both logs begin with. */
    int commonLength(Store other) {
        int length = Math.min(readable, other.readable);
        while (!other.has(lastOf(length))) {
            length--;
        }
        return length;
    }

    /** Whether the log deletes the topic at or after a log position. */
    boolean deletesTopicFrom(int position) {
        return log.stream().skip(position).anyMatch(message -> message.queueId() == Message.TOPIC_DELETED);
    }
}
