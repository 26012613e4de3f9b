package io.tidemark.broker.sync.table;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What consumers do while the broker does not have Tidemark's resets: before a master's merge, and on a slave. A consumer that outlives
 * its master commits the offset in its memory, and that must not pass for progress from a reset. Thread-safe.
 */
public final class EarlyRequests {
    private static final long NONE = -1;

    /** What a slave knows of the resets that Tidemark holds. */
    public interface Slave {
        boolean isHeld(String row, int queueId);

        /** Reports that a consumer has queried a position, and has continued from the response. */
        void started(String row, int queueId, long offset);
    }

    /** One position's requests, and the commits among them that came from a consumer's memory. */
    public final class OwnCommits {
        /** The table's offset before the first request; null if the table lacked the position. */
        public final @Nullable Long before;

        private final String row;
        private final int queueId;
        private @Nullable Client asker;
        private long asked;
        private boolean hasPulled;

        /** Whether a consumer has continued from an offset that it got from this broker, or a tool has set one. */
        private volatile boolean hasStarted;

        /** The first commit that came before that. */
        private volatile long first = NONE;

        private OwnCommits(String row, int queueId) {
            long stored = Rows.offset(table, row, queueId);
            this.before = stored < 0 ? null : stored;
            this.row = row;
            this.queueId = queueId;
        }

        public synchronized void query(Sender sender, long offset) {
            if (asker == null || sender.kind != Sender.Kind.BYSTANDER || !asker.isRegistered()) {
                asker = sender.client;
                asked = offset;
            }
        }

        public synchronized void pull(Sender sender, long offset) {
            hasPulled = true;
            if (offset == asked || asked == NONE) {
                startIfAsked(sender, slave);
            }
        }

        /** Returns whether to store a commit. A slave drops one that would only overwrite a reset. */
        public synchronized boolean commit(Sender sender, long offset) {
            Slave current = slave;
            startIfAsked(sender, current);
            hasStarted |= sender.isOutsider();
            first = hasStarted || first != NONE ? first : offset;
            return hasStarted || current == null || sender.waits || hasPulled || !current.isHeld(row, queueId);
        }

        private void startIfAsked(Sender sender, @Nullable Slave current) {
            if (asker != null && asker.mayBe(sender.client)) {
                asker = null;
                hasStarted = true;
                if (current != null) {
                    current.started(row, queueId, asked);
                }
            }
        }

        /** Whether a reset is still due. It is not once the consumer has passed the target, and would only repeat messages. */
        public synchronized boolean leaveRoomFor(long target, @Nullable Long current) {
            return !hasStarted && !(first <= target && current != null && target < current);
        }

        /** Whether they have replaced a reset's target in the table. */
        public boolean haveOverwritten(long target) {
            return before != null && before == target && first != target;
        }
    }

    private final Map<String, Map<Integer, OwnCommits>> rows = new ConcurrentHashMap<>();

    /** The broker's live table. Recording makes no call into the broker, because a request that it misses can undo a reset. */
    private final Map<String, ? extends Map<Integer, Long>> table;

    private final boolean isNeeded;
    private volatile boolean isRecording;
    private volatile @Nullable Slave slave;

    public EarlyRequests(BrokerOffsets offsets, boolean isNeeded) {
        this.table = offsets.rows();
        this.isNeeded = isNeeded;
        this.isRecording = isNeeded;
    }

    public boolean isRecording() {
        return isRecording;
    }

    /** Forgets all requests, and records from now on. */
    public void restart() {
        rows.clear();
        isRecording = isNeeded;
    }

    /** Reports a merge, after which the broker has all of Tidemark's resets. */
    public void stop() {
        isRecording = false;
        rows.clear();
    }

    /** Sets the slave's view of the resets, or null if the broker is no longer a slave. */
    public void setSlave(@Nullable Slave next) {
        slave = next;
    }

    /** Returns null if no consumer has committed the position from its memory. */
    public @Nullable OwnCommits ownCommits(String row, int queueId) {
        Map<Integer, OwnCommits> positions = rows.get(row);
        OwnCommits commits = positions == null ? null : positions.get(queueId);
        return commits == null || commits.first == NONE ? null : commits;
    }

    /** Whether a consumer has continued from an offset that it got from this broker. */
    public boolean hasStarted(String row, int queueId) {
        OwnCommits commits = rows.getOrDefault(row, Collections.emptyMap()).get(queueId);
        return commits != null && commits.hasStarted;
    }

    public OwnCommits of(String row, int queueId) {
        return rows.computeIfAbsent(row, first -> new ConcurrentHashMap<>())
                .computeIfAbsent(queueId, first -> new OwnCommits(row, queueId));
    }
}
