package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.term.Context;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Saves a master's table outside the broker's own schedule, and records that in the {@code StoreRecord}. Not thread-safe. */
final class TableSaves {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Context context;
    private final MasterForecast forecast;
    private long savedNanos;
    private long savedMark;

    TableSaves(Context context, MasterForecast forecast) {
        this.forecast = forecast;
        this.context = context;
    }

    void now() {
        save(BrokerOffsets::persist);
    }

    /** Saves a table in RocksDB periodically, because the plug-in cannot see when the broker does. */
    void ifDue() {
        if (!context.broker.files().hasOffsetFile() && context.nanos() - savedNanos >= INTERVAL_NANOS) {
            save(BrokerOffsets::flush);
        }
    }

    /** An observer leaves saving to the broker's timer, which has by now saved the mark of the previous call. */
    private void save(Consumer<BrokerOffsets> way) {
        savedNanos = context.nanos();
        long previous = savedMark;
        savedMark = context.mark.read().version.mark;
        boolean saved = context.control.save(way);
        if (saved || !context.broker.files().hasOffsetFile()) {
            forecast.saved();
        }
        context.store.recordSave(saved ? savedMark : previous);
    }
}
