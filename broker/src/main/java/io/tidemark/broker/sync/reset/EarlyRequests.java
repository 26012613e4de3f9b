package io.tidemark.broker.sync.reset;

import static io.tidemark.broker.sync.reset.Reader.NONE;

import io.tidemark.broker.sync.port.Client;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What consumers do while the broker does not have Tidemark's resets: before a master's merge, and on a slave. A consumer that outlives
 * its master commits the offset in its memory, and that must not pass for progress from a reset. Thread-safe.
 */
public final class EarlyRequests {
    /** What a slave knows of the resets that Tidemark holds. */
    public interface Slave {
        boolean isHeld(String row, int queueId);

        /** Reports that a consumer has queried a position, and has continued from the response. */
        void started(String row, int queueId, long offset);
    }

    private static final class Position {
        /** The table's offset before the first request; null if the table lacked the position. */
        final @Nullable Long before;

        @Nullable
        Client asker;

        long asked;
        boolean hasPulled;

        /** Whether a consumer has continued from an offset that it got from this broker, or a tool has set one. */
        boolean hasStarted;

        /** The first commit that came before that. */
        long ownCommit = NONE;

        Position(@Nullable Long before) {
            this.before = before;
        }
    }

    /** The commits of a position that came from a consumer's memory. Immutable. */
    public static final class OwnCommits {
        /** The table's offset before them; null if the table lacked the position. */
        public final @Nullable Long before;

        private final long first;
        private final boolean areAll;

        private OwnCommits(Position position) {
            this.before = position.before;
            this.first = position.ownCommit;
            this.areAll = !position.hasStarted;
        }

        /** Whether a reset is still due. It is not once the consumer has passed the target, and would only repeat messages. */
        public boolean leaveRoomFor(long target, @Nullable Long current) {
            return areAll && !(first <= target && current != null && target < current);
        }

        /** Whether they have replaced a reset's target in the table. */
        public boolean haveOverwritten(long target) {
            return before != null && before == target && first != target;
        }
    }

    private final Map<String, Map<Integer, Position>> rows = new ConcurrentHashMap<>();
    private final boolean isNeeded;
    private volatile boolean isRecording;
    private volatile @Nullable Slave slave;

    EarlyRequests(boolean isNeeded) {
        this.isNeeded = isNeeded;
        this.isRecording = isNeeded;
    }

    boolean isRecording() {
        return isRecording;
    }

    /** Forgets all requests, and records from now on. */
    public void restart() {
        rows.clear();
        isRecording = isNeeded;
    }

    /** Reports a merge, after which {@link Resets} has all of Tidemark's resets. */
    public void stop() {
        isRecording = false;
        rows.clear();
    }

    /** Sets the slave's view of the resets, or null if the broker is no longer a slave. */
    public void setSlave(@Nullable Slave next) {
        slave = next;
    }

    void query(Sender sender, String row, int queueId, @Nullable Long stored, long offset) {
        Position position = position(row, queueId, stored);
        synchronized (position) {
            if (position.asker == null || sender.kind != Sender.Kind.BYSTANDER || !position.asker.isRegistered()) {
                position.asker = sender.client;
                position.asked = offset;
            }
        }
    }

    void pull(Sender sender, String row, int queueId, @Nullable Long stored, long offset) {
        Position position = position(row, queueId, stored);
        synchronized (position) {
            position.hasPulled = true;
            if (offset == position.asked || position.asked == NONE) {
                startIfAsked(sender, row, queueId, position);
            }
        }
    }

    /** Returns whether to store a commit. A slave drops one that would only overwrite a reset. */
    boolean commit(Sender sender, String row, int queueId, @Nullable Long stored, long offset) {
        Position position = position(row, queueId, stored);
        synchronized (position) {
            startIfAsked(sender, row, queueId, position);
            position.hasStarted |= sender.isOutsider();
            if (position.hasStarted) {
                return true;
            }
            position.ownCommit = position.ownCommit == NONE ? offset : position.ownCommit;
            Slave current = slave;
            return current == null || sender.waits || position.hasPulled || !current.isHeld(row, queueId);
        }
    }

    private void startIfAsked(Sender sender, String row, int queueId, Position position) {
        if (position.asker != null && position.asker.mayBe(sender.client)) {
            position.asker = null;
            position.hasStarted = true;
            Slave current = slave;
            if (current != null) {
                current.started(row, queueId, position.asked);
            }
        }
    }

    /** Returns null if no consumer has committed the position from its memory. */
    public @Nullable OwnCommits ownCommits(String row, int queueId) {
        Map<Integer, Position> positions = rows.get(row);
        Position position = positions == null ? null : positions.get(queueId);
        if (position == null) {
            return null;
        }
        synchronized (position) {
            return position.ownCommit == NONE ? null : new OwnCommits(position);
        }
    }

    private Position position(String row, int queueId, @Nullable Long stored) {
        Map<Integer, Position> positions = rows.get(row);
        positions = positions != null ? positions : rows.computeIfAbsent(row, first -> new ConcurrentHashMap<>());
        Position position = positions.get(queueId);
        return position != null ? position : positions.computeIfAbsent(queueId, first -> new Position(stored));
    }
}
