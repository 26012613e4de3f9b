package io.tidemark.failover.history.broker;

import io.tidemark.failover.history.broker.Action.Change;
import io.tidemark.failover.history.broker.Action.Clone;
import io.tidemark.failover.history.broker.Action.Delete;
import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks that every acknowledged change by an operator reaches the watcher. {@link UnseenChangesChecker} checks the
 * offsets that the watch returns. A relist excuses only resets, because the workload's deletes and clones always fit.
 */
public final class WatchChecker implements BrokerChecker {

    @Override
    public Verdict check(BrokerHistory history) {
        FirstFinding finding = new FirstFinding(WatchChecker.class, history);
        NavigableMap<Long, BrokerOperation> changes = new TreeMap<>();
        for (BrokerOperation operation : history.operations()) {
            if (operation.isOk() && operation.action() instanceof Change) {
                changes.put(operation.revision(), operation);
            }
        }
        Map<Long, BrokerOperation> unwatched = new HashMap<>(changes);
        for (BrokerOperation operation : history.operations()) {
            if (operation.action() instanceof Watch watch && watch.since() < operation.revision()) {
                for (BrokerOperation change : changes.subMap(watch.since(), false, operation.revision(), true)
                        .values()) {
                    unwatched.remove(change.revision());
                    if (!reports(watch, (Change) change.action())) {
                        finding.violation(Rule.CHANGE_MISSED, "the watch lacks the change", List.of(change, operation));
                    }
                }
            }
        }
        finding.needs(!changes.isEmpty(), "an acknowledged change");
        finding.needs(unwatched.isEmpty(), "a watch for " + unwatched.size() + " of its changes");
        return finding.verdict();
    }

    private static boolean reports(Watch watch, Change change) {
        if (change instanceof Reset reset) {
            return watch.relist()
                    || reset.queueIds().stream()
                            .map(queueId -> new Cell(reset.row(), queueId))
                            .allMatch(cell -> watch.rows().stream().anyMatch(row -> row.covers(cell)));
        }
        boolean changed = change instanceof Delete delete ? delete.changed() : ((Clone) change).changed();
        return !changed
                || watch.rows().stream()
                        .anyMatch(row -> row.whole() && row.name().equals(change.row()));
    }
}
