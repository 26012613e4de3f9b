package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.term.Control;
import io.tidemark.broker.sync.term.OwnStore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Saves a master's table outside the broker's own schedule, and records that in the {@code StoreRecord}. Not thread-safe. */
final class TableSaves {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final OwnStore store;
    private final Control control;
    private final Environment environment;
    private final MasterForecast forecast;
    private long savedNanos;
    private long savedMark;

    TableSaves(OwnStore store, Control control, Environment environment, MasterForecast forecast) {
        this.forecast = forecast;
        this.store = store;
        this.control = control;
        this.environment = environment;
    }

    void now() {
        save(BrokerOffsets::persist);
    }

    /** Saves a table in RocksDB periodically, because the plug-in cannot see when the broker does. */
    void ifDue() {
        if (!store.broker.files().hasOffsetFile() && environment.nanos() - savedNanos >= INTERVAL_NANOS) {
            save(BrokerOffsets::flush);
        }
    }

    /** An observer leaves saving to the broker's timer, which has by now saved the mark of the previous call. */
    private void save(Consumer<BrokerOffsets> way) {
        savedNanos = environment.nanos();
        long previous = savedMark;
        savedMark = store.mark.read().version.mark;
        boolean saved = control.save(way);
        if (saved || !store.broker.files().hasOffsetFile()) {
            forecast.saved();
        }
        store.record.recordSave(saved ? savedMark : previous);
    }
}
