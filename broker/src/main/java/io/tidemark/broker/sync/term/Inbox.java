package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.Commits;
import io.tidemark.broker.sync.table.RetainedRows;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.Row;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

/** What the broker's request threads hand to the plug-in's thread. Thread-safe. */
public final class Inbox {
    public final Commits commits = new Commits();
    public final AdminChanges adminChanges;
    public final Resets resets;
    public final RetainedRows retained = new RetainedRows();

    /** The topics that were deleted since Tidemark's changes were last read. A reset among those would skip a new topic's messages. */
    public final Set<String> deletedTopics = ConcurrentHashMap.newKeySet();

    private final Control control;
    private final Notices notices;

    Inbox(OwnStore store, Control control, Environment environment, Notices notices, PluginLog logger) {
        this.control = control;
        this.notices = notices;
        this.adminChanges = new AdminChanges(logger, environment::nanos);
        this.resets =
                new Resets(store.broker, store.attempts, !control.changesOffsets, adminChanges, environment, logger);
    }

    /** Whether the broker may follow a change that was made in Tidemark. */
    public boolean followsChanges(String row) {
        return control.changesOffsets && !deletedTopics.contains(RowNames.topic(row));
    }

    /** Drops the changes of admin tools that these changes made in Tidemark overrule. */
    public void overruleAdmins(Collection<Row> changes) {
        if (!control.changesOffsets) {
            return;
        }
        Map<String, Row> later = new HashMap<>();
        changes.stream().filter(Rows::isReset).forEach(change -> later.put(change.key(), change));
        SortedSet<String> rows = later.isEmpty() ? Collections.emptySortedSet() : adminChanges.overrule(later);
        notices.raiseFor(Notice.OVERRULED, rows);
    }
}
