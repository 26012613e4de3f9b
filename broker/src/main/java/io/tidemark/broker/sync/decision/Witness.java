package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.Row;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a slave has seen masters do since its own table last changed. That orders the two copies of a position by cause and effect
 * where their lineages do not. Not thread-safe.
 */
public final class Witness {
    /** What a master has done to a position. */
    public enum Change {
        NONE,
        PROGRESS,
        RESET
    }

    /** By row name, two bits per queue id: the position has moved, and it was reset. */
    private final Map<String, BitSet> rows = new HashMap<>();

    private final Set<String> deletedRows = new HashSet<>();

    /** By row name and queue id, the {@link Lineage#appliedRevision} under which a consumer got a held reset from the slave. */
    private final Map<String, Map<Integer, Long>> servedResets = new HashMap<>();

    private long branch = Version.UNKNOWN_BRANCH;
    private boolean sawMaster;

    /** Whether what was seen also precedes these offsets. */
    boolean holdsFor(Lineage lineage) {
        return lineage.indexOf(branch) >= 0;
    }

    /** Continues with the next state, and forgets what its master has not inherited. */
    public void follow(Lineage next) {
        if (!holdsFor(next)) {
            clear();
        }
        branch = next.latest().branch;
    }

    /** Records that a master has advanced its mark. */
    public void masterWrote() {
        sawMaster = true;
    }

    public boolean sawMaster() {
        return sawMaster;
    }

    /**
     * Records a master's change of a row.
     *
     * @param restamped whether the row's stamp changed with it
     */
    public void changed(@Nullable Row before, Row after, boolean restamped) {
        // The old key would keep a second copy of the name alive.
        BitSet known = rows.remove(after.key());
        if (known != null) {
            rows.put(after.key(), known);
        }
        for (int i = 0; i < after.size(); i++) {
            Long old = Rows.offset(before, after.queueId(i));
            if (old == null || old != after.offset(i)) {
                boolean reset = after.held(i) || (restamped && old != null && old > after.offset(i));
                rows.computeIfAbsent(after.key(), name -> new BitSet()).set(2 * after.queueId(i) + (reset ? 1 : 0));
            }
        }
    }

    /** Forgets the held resets that a new master has overwritten with its own offsets. */
    public void forgetDroppedResets(@Nullable Row before, Row after) {
        for (int i = 0; i < after.size(); i++) {
            int queueId = after.queueId(i);
            if (!after.held(i)
                    && Rows.isHeld(before, queueId)
                    && !Objects.equals(Rows.offset(before, queueId), after.offset(i))) {
                forget(after.key(), queueId);
            }
        }
    }

    /**
     * Records the delete of a row.
     *
     * @param isOwn whether the slave's table has the row
     */
    public void deleted(String row, boolean isOwn) {
        rows.remove(row);
        if (isOwn) {
            deletedRows.add(row);
        }
    }

    public boolean wasDeleted(String row) {
        return deletedRows.contains(row);
    }

    public Change of(String row, int queueId) {
        BitSet bits = rows.get(row);
        if (wasDeleted(row) || (bits != null && bits.get(2 * queueId + 1))) {
            return Change.RESET;
        }
        return bits != null && bits.get(2 * queueId) ? Change.PROGRESS : Change.NONE;
    }

    public void servedReset(String row, int queueId, Lineage lineage) {
        servedResets.computeIfAbsent(row, name -> new HashMap<>()).put(queueId, lineage.appliedRevision);
    }

    /** Whether a consumer got a position's reset from the slave, and no master has received another reset since. */
    public boolean hasServedReset(String row, int queueId, Lineage lineage) {
        return Objects.equals(
                servedResets.getOrDefault(row, Collections.emptyMap()).get(queueId), lineage.appliedRevision);
    }

    /** Forgets a position that a client has set on the slave. */
    public void forget(String row, int queueId) {
        deletedRows.remove(row);
        BitSet bits = rows.get(row);
        if (bits != null && queueId >= 0 && queueId <= bits.length() / 2) {
            bits.clear(2 * queueId, 2 * queueId + 2);
        }
    }

    public void clear() {
        rows.clear();
        deletedRows.clear();
        servedResets.clear();
        sawMaster = false;
    }
}
