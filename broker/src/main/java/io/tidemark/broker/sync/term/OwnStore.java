package io.tidemark.broker.sync.term;

import io.tidemark.broker.gain.AvoidedRepeats;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.lineage.StoreRecord;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Attempts;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.TouchedPositions;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import java.util.Collection;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** The broker's own log and table, with what the plug-in knows of their origin. Thread-safe. */
public final class OwnStore {
    public final Broker broker;
    public final Attempts attempts;
    public final BrokerOffsets offsets;
    public final MessageLog log;
    public final TableMark mark;
    public final StoreRecord record;
    public final TouchedPositions touched = new TouchedPositions();
    public final Mode mode;
    public final AvoidedRepeats avoided;

    /** Whether the broker loaded no offsets. A start that fails early leaves such a file, so it is no operator's edit. */
    private final boolean startedBlank;

    OwnStore(Broker broker, Mode mode, Environment environment, PluginLog logger) {
        this.broker = broker;
        this.attempts = new Attempts(logger);
        this.offsets = broker.offsets();
        this.log = broker.log();
        this.mode = mode;
        this.avoided = new AvoidedRepeats(this::ownOffset, mode == Mode.OBSERVE);
        this.mark = new TableMark(offsets, environment);
        this.record = new StoreRecord(broker.files(), environment::newId, offsets.rows(), log.end(), logger);
        this.startedBlank = !hasOffsets() && !record.hasDelaysReplaced();
    }

    /** Trusts a loaded table that names no store, if it is empty or a plug-in without lineages has saved it. */
    public void trustLoadedTable(Role role) {
        if (!mark.isReplaced()) {
            mark.clear(TableState.STOPPED);
        }
        TableState loaded = mark.read();
        boolean isSlave = role.equals(Role.SLAVE);
        // A slave without the plug-in can have copied its master's mark before any offset.
        boolean lost =
                startedBlank && (loaded.version.mark == 0 || (isSlave && loaded.store != record.id() && !hasOffsets()));
        if (lost) {
            mark.replace(loaded, loaded.unversioned());
            mark.set(TableState.LOST);
            record.trustDelays();
        } else if (record.isEdited()) {
            mark.renewOnSlave(bucket -> true);
        }
        if (lost || record.source == StoreRecord.Source.UNVERSIONED) {
            mark.trust(record.id());
        }
    }

    /**
     * Compares an earlier table and log with a claim's lineage.
     *
     * @param own the table's row when the broker got its role
     * @param logEnd the end of the log at that time
     */
    public Evidence evidence(MasterClaim claim, TableState own, long logEnd) {
        return evidence(claim, own, logEnd, Collections.emptyList());
    }

    /** As above, for a master that would take the offsets of these rows. */
    public Evidence evidence(MasterClaim claim, TableState own, long logEnd, Collection<Row> rows) {
        return new Evidence(broker, record, claim, own, mark.read().merged, logEnd, mode, rows);
    }

    /** Compares the current table and log with a claim's lineage. */
    public Evidence evidence(MasterClaim claim) {
        return evidence(claim, mark.read(), log.end());
    }

    /** Returns a position's offset in the broker's table, or null. RocketMQ treats a negative offset as absent. */
    public @Nullable Long ownOffset(String row, int queueId) {
        long offset = Rows.offset(offsets.rows(), row, queueId);
        return offset < 0 ? null : offset;
    }

    /** Whether the broker's table has a row that Tidemark would keep. */
    public boolean hasOffsets() {
        return offsets.rows().keySet().stream().anyMatch(RowNames::isReplicated);
    }
}
