package io.tidemark.failover.history.broker;

import io.tidemark.failover.history.broker.Action.Change;
import io.tidemark.failover.history.broker.Action.Clone;
import io.tidemark.failover.history.broker.Action.Delete;
import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the positions of a broker that one owner writes and an operator changes. It replays the history by revision,
 * and compares every listing and watch with the result. A write skips each position whose latest change is above the
 * write's {@code seen}. The owner must send one write at a time, and never lower its {@code seen}.
 *
 * <p>An operation with unknown outcome is replayed at the earliest revision that it can follow. Such a write adds a
 * possible offset: if a later change precedes it in the log, that change protects the position from it. Such a change
 * can be applied at any time, so its row is not checked from then on.
 */
public final class UnseenChangesChecker implements BrokerChecker {

    @Override
    public Verdict check(BrokerHistory history) {
        return new Replay(history).run();
    }

    private static final class Replay {

        private final BrokerHistory history;
        private final FirstFinding finding;
        private final List<BrokerOperation> relists;
        private final Map<String, PossibleRow> rows = new HashMap<>();
        private final Set<String> uncertainRows = new HashSet<>();

        /** The writes that a change protected a position from, by offset. */
        private final Map<Long, BrokerOperation> outdatedWrites = new HashMap<>();

        Replay(BrokerHistory history) {
            this.history = history;
            this.finding = new FirstFinding(UnseenChangesChecker.class, history);
            this.relists = history.operations().stream()
                    .filter(operation -> operation.action() instanceof Watch watch && watch.relist())
                    .toList();
        }

        Verdict run() {
            List<BrokerOperation> ordered = new ArrayList<>(history.inRevisionOrder());
            history.operations().stream()
                    .filter(operation -> operation.status() == Status.UNKNOWN)
                    .forEach(ordered::add);
            // The sort is stable, so an unknown outcome follows the successful operations of its revision.
            ordered.sort(Comparator.comparingLong(
                    operation -> operation.isOk() ? operation.revision() : history.revisionBefore(operation)));
            ordered.forEach(this::replay);
            finding.needs(
                    outdatedWrites.values().stream().anyMatch(BrokerOperation::isOk),
                    "an acknowledged write to a position with an unseen change");
            return finding.verdict();
        }

        private void replay(BrokerOperation operation) {
            if (operation.action() instanceof Write write) {
                write(write, operation);
            } else if (operation.action() instanceof Change change) {
                change(change, operation);
            } else if (operation.action() instanceof Watch watch) {
                watch.rows().forEach(row -> compare(row, operation));
            } else if (operation.action() instanceof Listing listing) {
                Set<String> missing = new HashSet<>(listing.complete() ? rows.keySet() : Set.of());
                for (Row row : listing.rows()) {
                    missing.remove(row.name());
                    compare(row, operation);
                }
                missing.forEach(name -> compare(new Row(name, true, Map.of()), operation));
            }
        }

        private void write(Write write, BrokerOperation operation) {
            boolean certain = operation.isOk() && !mayFollowUnseenOverflow(write, operation);
            for (Cell cell : write.cells()) {
                PossibleRow row = row(cell.row());
                if (row.lastChange(cell.queueId())
                                .map(BrokerOperation::revision)
                                .orElse(0L)
                        > write.seen()) {
                    outdatedWrites.put(write.offset(), operation);
                } else {
                    row.write(cell.queueId(), write.offset(), certain);
                }
            }
        }

        /** An overflow lies between the two revisions of a watch that asks for a relist. */
        private boolean mayFollowUnseenOverflow(Write write, BrokerOperation operation) {
            return relists.stream()
                    .anyMatch(relist -> relist.revision() > write.seen()
                            && ((Watch) relist.action()).since() < operation.revision());
        }

        private void change(Change change, BrokerOperation operation) {
            PossibleRow row = row(change.row());
            if (!operation.isOk()) {
                uncertainRows.add(change.row());
            } else if (change instanceof Reset reset) {
                reset.queueIds().forEach(queueId -> row.reset(queueId, reset.offset(), operation));
            } else if (change instanceof Delete delete) {
                if (delete.changed()) {
                    row.replace(new PossibleRow(), operation);
                } else {
                    compare(new Row(delete.row(), true, Map.of()), operation);
                }
            } else if (change instanceof Clone clone) {
                if (!clone.changed()) {
                    compare(new Row(clone.source(), true, Map.of()), operation);
                } else if (uncertainRows.contains(clone.source())) {
                    uncertainRows.add(clone.row());
                } else {
                    row.replace(row(clone.source()), operation);
                }
            }
        }

        private void compare(Row read, BrokerOperation operation) {
            if (uncertainRows.contains(read.name())) {
                return;
            }
            PossibleRow row = row(read.name());
            Set<Integer> queueIds = new TreeSet<>(read.offsets().keySet());
            if (read.whole()) {
                queueIds.addAll(row.queueIds());
            }
            for (int queueId : queueIds) {
                long offset = read.offsets().getOrDefault(queueId, PossibleRow.ABSENT);
                if (!row.offsets(queueId).contains(offset)) {
                    report(new Cell(read.name(), queueId), offset, operation);
                }
            }
        }

        private void report(Cell cell, long offset, BrokerOperation read) {
            PossibleRow row = row(cell.row());
            String explanation = "%s has %d, expected one of %s (%d: no offset)"
                    .formatted(cell, offset, row.offsets(cell.queueId()), PossibleRow.ABSENT);
            Optional<BrokerOperation> change = row.lastChange(cell.queueId());
            BrokerOperation write = outdatedWrites.get(offset);
            if (write != null && change.isPresent()) {
                finding.violation(Rule.CHANGE_UNDONE, explanation, List.of(change.get(), write, read));
            } else {
                finding.violation(Rule.WRITE_LOST, explanation, List.of(read));
            }
        }

        private PossibleRow row(String name) {
            return rows.computeIfAbsent(name, absent -> new PossibleRow());
        }
    }
}
