package io.tidemark.failover.history.broker;

import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the positions of a broker that only its claimants write: each complete listing must hold the newest applied
 * write of every position. Writes are applied in the order of token and sequence number, so that order also places a
 * write with unknown outcome once a listing has shown it.
 */
public final class RivalWritesChecker implements BrokerChecker {

    private static final Comparator<Write> ORDER =
            Comparator.comparingLong(Write::token).thenComparingLong(Write::sequence);

    @Override
    public Verdict check(BrokerHistory history) {
        return new Replay(history).run();
    }

    private static final class Replay {

        private final BrokerHistory history;
        private final FirstFinding finding;
        private final Map<Write, List<BrokerOperation>> copies;
        private final Map<Long, Write> byOffset = new HashMap<>();

        /** The newest write of each position that is known to be applied. */
        private final Map<Cell, Write> applied = new HashMap<>();

        private long listedRevision;

        Replay(BrokerHistory history) {
            this.history = history;
            this.finding = new FirstFinding(RivalWritesChecker.class, history);
            this.copies = history.copies(Write.class);
            copies.keySet().forEach(write -> byOffset.put(write.offset(), write));
        }

        Verdict run() {
            boolean listed = false;
            for (BrokerOperation operation : history.inRevisionOrder()) {
                if (operation.action() instanceof Write write) {
                    write.cells().forEach(cell -> applied.put(cell, write));
                    listed = false;
                } else if (operation.action() instanceof Listing listing && listing.complete()) {
                    compare(Row.cells(listing.rows()), operation);
                    listedRevision = operation.revision();
                    listed = true;
                }
            }
            finding.needs(listed, "a complete listing after its last write");
            return finding.verdict();
        }

        private void compare(Map<Cell, Long> table, BrokerOperation listing) {
            table.forEach((cell, offset) -> {
                Write write = byOffset.get(offset);
                if (write == null || !write.cells().contains(cell)) {
                    finding.violation(Rule.FROM_NOWHERE, "%s has %d".formatted(cell, offset), List.of(listing));
                } else if (!write.equals(applied.get(cell))) {
                    discover(write, cell, listing);
                }
            });
            applied.forEach((cell, write) -> {
                Long offset = table.get(cell);
                if (offset == null || offset != write.offset()) {
                    finding.violation(
                            Rule.WRITE_LOST,
                            "%s has %s, expected %d"
                                    .formatted(cell, offset == null ? "no offset" : offset, write.offset()),
                            List.of(bestCopy(write), listing));
                }
            });
        }

        /** Accepts a listed write that was not known to be applied, if its outcome is unknown and its token valid. */
        private void discover(Write write, Cell cell, BrokerOperation listing) {
            BrokerOperation copy = bestCopy(write);
            String seen = "%s has %d".formatted(cell, write.offset());
            List<BrokerOperation> evidence = List.of(copy, listing);
            if (copy.isOk()) {
                if (copy.revision() > listing.revision()) {
                    finding.violation(Rule.BEYOND_REVISION, seen, evidence);
                }
            } else if (!copy.mayHaveApplied()) {
                finding.violation(Rule.REFUSED_APPLIED, seen, evidence);
            } else if (history.tokenAt(Math.max(listedRevision, history.revisionBefore(copy))) > write.token()) {
                finding.violation(Rule.SUPERSEDED_TOKEN, seen + ", written after the next claim", evidence);
            } else {
                write.cells().forEach(each -> applied.merge(each, write, (a, b) -> ORDER.compare(a, b) < 0 ? b : a));
            }
        }

        /** Returns the acknowledged copy, or else the earliest one with unknown outcome, or else a rejected one. */
        private BrokerOperation bestCopy(Write write) {
            return copies.getOrDefault(write, List.of()).stream()
                    .min(Comparator.comparing((BrokerOperation copy) -> !copy.isOk())
                            .thenComparing(copy -> !copy.mayHaveApplied())
                            .thenComparingLong(BrokerOperation::invokedNanos))
                    .orElseThrow();
        }
    }
}
