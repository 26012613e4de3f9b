package io.tidemark.broker.sync.term;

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
import io.tidemark.broker.sync.progress.HeldServices;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.Commits;
import io.tidemark.broker.sync.table.ResetsInFlight;
import io.tidemark.broker.sync.table.RetainedRows;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.TouchedPositions;
import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What all terms of one broker share. */
public final class Context {
    public final Broker broker;
    public final BrokerOffsets offsets;
    public final MessageLog log;
    public final Environment environment;
    public final TableMark mark;
    public final StoreRecord store;
    public final Notices notices;
    public final HeldServices services;
    public final DelayedDelivery delivery;
    public final Commits commits = new Commits();
    public final AdminChanges adminChanges;
    public final ResetsInFlight resetsInFlight;
    public final PluginLog logger;

    public final Control control;
    private final Mode mode;

    /** How long a new master waits for Tidemark's offsets. */
    public final long attachTimeoutNanos;

    public final TouchedPositions touched = new TouchedPositions();
    public final RetainedRows retained = new RetainedRows();
    /** The topics that were deleted since Tidemark's changes were last read. A reset among those would skip a new topic's messages. */
    public final Set<String> deletedTopics = ConcurrentHashMap.newKeySet();
    /** Whether this process has attached as a master. */
    public final AtomicBoolean hasAttached = new AtomicBoolean();

    private final Supplier<Tidemark> connections;
    /** Whether the broker loaded no offsets. A start that fails early leaves such a file, so it is no operator's edit. */
    private final boolean startedBlank;

    /** Must be called after the broker has loaded its offsets, and before it starts. */
    public Context(
            Broker broker,
            Supplier<Tidemark> connections,
            int attachTimeoutMillis,
            Mode mode,
            Environment environment,
            PluginLog logger) {
        this.broker = broker;
        this.offsets = broker.offsets();
        this.log = broker.log();
        this.environment = environment;
        this.mark = new TableMark(offsets, environment);
        this.store = new StoreRecord(broker.files(), this::newId, offsets.rows(), log.end(), logger);
        this.notices = new Notices(logger, environment::nanos);
        this.adminChanges = new AdminChanges(logger, environment::nanos);
        this.resetsInFlight = new ResetsInFlight(environment::nanos);
        this.logger = logger;
        this.mode = mode;
        this.control = Control.of(mode, broker);
        this.attachTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(attachTimeoutMillis);
        this.services = new HeldServices(broker.ownServices(), control.changesOffsets());
        this.delivery = new DelayedDelivery(broker.delayLevels(), services, control.changesOffsets(), logger);
        this.connections = connections;
        this.startedBlank = !hasOffsets() && !store.hasOnlyDelaysReplaced();
    }

    /** Trusts a loaded table that names no store, if it is empty or a plug-in without lineages has saved it. */
    public void vouchForLoadedTable(Role role) {
        if (!mark.isReplaced()) {
            mark.clear(TableState.STOPPED);
        }
        TableState loaded = mark.read();
        boolean isSlave = role.equals(Role.SLAVE);
        // A slave without the plug-in can have copied its master's mark before any offset.
        boolean lost =
                startedBlank && (loaded.version.mark == 0 || (isSlave && loaded.store != store.id() && !hasOffsets()));
        if (lost) {
            mark.replace(loaded, loaded.unversioned());
            mark.set(TableState.LOST);
            store.trustDelays();
        } else if (store.isEdited()) {
            mark.renewOnSlave(bucket -> true);
        }
        if (lost || store.source() == StoreRecord.Source.UNVERSIONED) {
            mark.vouch(store.id());
        }
    }

    /** Whether the broker may follow a change that was made in Tidemark. */
    public boolean followsChanges(String row) {
        return control.changesOffsets() && !deletedTopics.contains(RowNames.topic(row));
    }

    /** Drops the changes of admin tools that these changes made in Tidemark overrule. */
    public void overruleAdmins(Collection<Row> changes) {
        if (!control.changesOffsets()) {
            return;
        }
        changes.forEach(resetsInFlight::overrule);
        Map<String, Row> resets = new HashMap<>();
        changes.stream().filter(Rows::isReset).forEach(change -> resets.put(change.key(), change));
        if (!resets.isEmpty()) {
            adminChanges.overrule(resets);
        }
    }

    /**
     * Compares an earlier table and log with a claim's lineage.
     *
     * @param own the table's row when the broker got its role
     * @param cut the end of the log at that time
     */
    public Evidence evidence(Claim claim, TableState own, long cut) {
        return new Evidence(broker, store, claim, own, mark.read().merged, cut, mode);
    }

    /** Compares the current table and log with a claim's lineage. */
    public Evidence evidence(Claim claim) {
        return evidence(claim, mark.read(), log.end());
    }

    /** Returns a new connection, which opens on first use. */
    public Tidemark connect() {
        return connections.get();
    }

    public long nanos() {
        return environment.nanos();
    }

    /** Returns a random number above 0. It has 46 bits, which take nine characters in a {@code Lineage}. */
    public long newId() {
        return 1 + (environment.random() >>> 18);
    }

    /** Returns a position's offset in the broker's table, or null. RocketMQ treats a negative offset as absent. */
    public @Nullable Long ownOffset(String row, int queueId) {
        Map<Integer, Long> live = offsets.rows().get(row);
        Long offset = live == null ? null : live.get(queueId);
        return offset == null || offset < 0 ? null : offset;
    }

    /** Whether the broker's table has a row that Tidemark would keep. */
    public boolean hasOffsets() {
        return offsets.rows().keySet().stream().anyMatch(RowNames::isReplicated);
    }
}
