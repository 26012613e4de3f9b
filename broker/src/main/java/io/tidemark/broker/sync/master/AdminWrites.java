package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.table.AdminChange;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Inbox;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the {@link AdminChanges} under one claim, each at most once, and keeps the table's copy equal to Tidemark. A write whose
 * outcome is unknown is sent again under the same sequence number, so the claim fences the second copy. Not thread-safe.
 */
final class AdminWrites {
    /** Sends one write. */
    interface Sender {
        void send(List<Row> rows, List<Row> previous) throws IOException;
    }

    private final Inbox inbox;
    private final PluginLog logger;
    private final TableCopy copy;
    private final long token;

    /** The claim's sequence number when it was last read. */
    private long storedSequence;

    AdminWrites(Inbox inbox, PluginLog logger, TableCopy copy, MasterClaim claim) {
        this.inbox = inbox;
        this.logger = logger;
        this.copy = copy;
        this.token = claim.token;
        this.storedSequence = claim.sequence;
    }

    void reconnected(MasterClaim claim) {
        storedSequence = claim.sequence;
    }

    /** Whether the changes were sent, and no other write may take a later sequence number until they are resolved. */
    boolean isInDoubt(AdminChanges.Next next) {
        return next.token == token && next.sequence > storedSequence;
    }

    /** Writes the changes, unless Tidemark may have them already. Returns whether it did. */
    boolean write(AdminChanges.Next next, long sequence, Sender sender) throws IOException {
        List<Row> rows = new ArrayList<>();
        List<Row> previous = new ArrayList<>();
        for (AdminChange change : next.changes) {
            rows.add(Rows.of(change.row, change.replaces, change.after));
            previous.add(Rows.of(change.row, false, change.before));
        }
        if (rows.isEmpty() || (next.sequence != 0 && !isInDoubt(next))) {
            giveUp(rows);
            return false;
        }
        next.token = token;
        next.sequence = sequence;
        try {
            sender.send(rows, previous);
        } catch (RejectedException e) {
            // Sending it again would block all later writes.
            if (!e.isTransient() && !e.isFenced()) {
                logger.warn("the history will lack the change of " + rows.get(0).key() + " from " + next.command.address
                        + ": " + e.getMessage());
                giveUp(rows);
            }
            throw e;
        }
        rows.forEach(this::remember);
        inbox.adminChanges.finished();
        return true;
    }

    /** Leaves the rows to the next comparison, whether or not Tidemark has them. */
    private void giveUp(List<Row> rows) {
        for (Row row : rows) {
            copy.update(row.key(), Rows.positions(row));
            copy.markUnsent(row);
        }
        inbox.adminChanges.finished();
    }

    private void remember(Row written) {
        if (written.replace()) {
            copy.put(written.key(), Rows.positions(written));
        } else {
            copy.update(written.key(), Rows.positions(written));
        }
    }
}
