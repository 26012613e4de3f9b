package io.tidemark.broker.sync.journal;

import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.JournalFile;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Records a slave's standby states in a file, for a promotion by a restart. Thread-safe; the methods wait for the disk, but force
 * nothing to it.
 *
 * <p>The file is only a source of states that Tidemark once had. A term that takes such a state proves it against the log and the table,
 * like any other. An old or copied file is therefore no worse than a slave that has lost its connection to Tidemark. What the slave
 * has witnessed is not recorded, because it holds only for the table in that process's memory.
 */
public final class StandbyJournal {
    /*
     * The file needs no backup, and may be deleted at any time. It is used at these moments:
     * - the slave's log proves a new state: appends a record with the changed rows. It then pauses for 1 s per 64 kB written, and for at
     *   most 5 s
     * - the slave's first state, or the appended records exceed both 1 MiB and the first record: writes all rows to tidemark.standby.tmp,
     *   and renames that file
     * - a clean stop: records the last state without a pause
     * - a start: reads up to the first incomplete or corrupt record, and keeps the newest state whose checkpoint the log has
     * - a start with offsets that were lost, edited, or written without the jar: ignores the file
     * - the broker is master, and has merged Tidemark's offsets: deletes the file
     *
     * The file is never forced to disk, so a power cut can leave an older state or none. A state from the file needs the same proof as one
     * from Tidemark. An old, copied or foreign file can therefore not replace a later offset. A file above 256 MiB is ignored.
     */

    /** The pause after a write, per byte. It keeps the writes at 64 kB/s, and combines the changes of a busy broker. */
    private static final long PAUSE_NANOS_PER_BYTE = TimeUnit.SECONDS.toNanos(1) / 64_000;

    /** As long as RocketMQ waits between two saves of all offsets. It is also the pause after a failure. */
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** The file starts again once its changes are larger than this, and than its first record. */
    private static final long CHANGE_BYTES_MIN = 1 << 20;

    private final OwnStore store;
    private final Environment environment;
    private final PluginLog logger;
    private final JournalFile file;

    /** The standby whose states the file has; null if the next write must replace the file. */
    private @Nullable Standby recorded;

    private JournalCodec codec = new JournalCodec();
    private long bytesUntilRewrite;
    private long dueNanos;
    private boolean deleted;
    private boolean failing;

    public StandbyJournal(OwnStore store, Environment environment, PluginLog logger) {
        this.store = store;
        this.environment = environment;
        this.logger = logger;
        this.file = store.broker.files().standbyFile();
        this.dueNanos = environment.nanos();
    }

    /** Returns a standby with the newest recorded state that the log proves, or null. Must be called before the broker has a role. */
    public synchronized @Nullable Standby restore() {
        TableState table = store.mark.read();
        if (table.store != store.record.id() || table.has(TableState.LOST)) {
            // The table was lost, edited or written without the plug-in, so nothing shows that the file is the later of
            // the two.
            return null;
        }
        List<StoredState> changes = new ArrayList<>();
        try {
            JournalCodec.decode(file.read(), changes);
        } catch (IOException e) {
            logger.info("tidemark.standby is unreadable after records=" + changes.size()
                    + ", as it can be after a crash; ignoring the rest: " + e);
        }
        // A power cut can take more from the log than from this file.
        int proven = changes.size();
        while (proven > 0 && !Standby.isProven(changes.get(proven - 1), store.log)) {
            proven--;
        }
        if (proven == 0) {
            return null;
        }
        Map<String, Row> rows = new HashMap<>();
        changes.subList(0, proven).forEach(change -> rows.putAll(change.rows));
        rows.values().removeIf(row -> row.size() == 0);
        return new Standby(store, environment, changes.get(proven - 1).withRows(rows));
    }

    /** Records a slave's state if it has changed, unless the pause after the last write still lasts. */
    public synchronized void recordIfDue(Standby standby) {
        if (environment.nanos() - dueNanos >= 0) {
            record(standby);
        }
    }

    /** Records a slave's state if it has changed. */
    public synchronized void record(Standby standby) {
        boolean rewrites = !standby.equals(recorded) || bytesUntilRewrite <= 0;
        StoredState change = standby.takeUnrecorded(rewrites);
        if (change == null) {
            return;
        }
        recorded = null;
        deleted = false;
        try {
            int written = rewrites ? rewrite(change) : append(change);
            recorded = standby;
            failing = false;
            dueNanos = environment.nanos() + Math.min(written * PAUSE_NANOS_PER_BYTE, PAUSE_NANOS_MAX);
        } catch (IOException e) {
            report(
                    "cannot write tidemark.standby; if this slave lags and is promoted by a restart, messages repeat",
                    e);
        }
    }

    private int rewrite(StoredState state) throws IOException {
        codec = new JournalCodec();
        byte[] bytes = codec.encode(state);
        file.replace(bytes);
        bytesUntilRewrite = Math.max(bytes.length, CHANGE_BYTES_MIN);
        return bytes.length;
    }

    private int append(StoredState change) throws IOException {
        byte[] bytes = codec.encode(change);
        file.append(bytes);
        bytesUntilRewrite -= bytes.length;
        return bytes.length;
    }

    /** Deletes the file of a master that has no further use for a standby state. */
    public synchronized void discard() {
        if (deleted) {
            return;
        }
        deleted = true;
        recorded = null;
        try {
            file.delete();
        } catch (IOException e) {
            report("cannot delete tidemark.standby, which this master no longer needs", e);
        }
    }

    private void report(String problem, IOException cause) {
        dueNanos = environment.nanos() + PAUSE_NANOS_MAX;
        if (!failing) {
            failing = true;
            logger.error(problem, cause);
        }
    }
}
