package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A broker's directory: its log, its offset files and the plug-in's record. The saved tables are never modified. */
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

    /**
     * The positions that a consumer has moved back because the log was too short or the master lacked the row. Luck: a
     * stock broker returns to the higher offset only if it fails before its next save or copy.
     */
    final Set<Position> movedBack = new HashSet<>();

    /** The digest of the file as a broker last saved it. */
    long savedDigest;

    String record = "";
    boolean recordFollowsLastStart = true;

    Store copy() {
        Store copy = new Store();
        copy.useLog(log.subList(0, readable));
        copy.movedBack.addAll(movedBack);
        copy.file = file;
        copy.backup = backup;
        copy.delayFile = delayFile;
        copy.delayBackup = delayBackup;
        copy.savedDigest = savedDigest;
        copy.record = record;
        copy.recordFollowsLastStart = recordFollowsLastStart;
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
    }

    /** Returns what a starting broker loads. */
    Tables load() {
        return file != null ? file.copy() : backup != null ? backup.copy() : new Tables();
    }

    void saveDelays(Delays delays) {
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

    /** Whether offsets that were committed when the log ended with a message still mean the same. */
    boolean continues(Message message) {
        int at = log.indexOf(message);
        return at >= 0 && !deletesTopicFrom(at + 1);
    }

    /** Whether the log deletes the topic at or after a log position. */
    boolean deletesTopicFrom(int position) {
        return log.stream().skip(position).anyMatch(message -> message.queueId() == Message.TOPIC_DELETED);
    }
}
