package io.tidemark.server.handler.group;

import io.tidemark.core.offset.OffsetRow;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.offset.RowSelection;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.ChangeResponder;
import io.tidemark.server.request.ObservingBrokers;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Proposes deletes and clones, unless they would change rows of {@link ObservingBrokers}. Such a request lists no rows,
 * so a table scan precedes it if its selection covers an observing broker. Rejecting it without the scan would let one
 * observing broker block the groups that exist only on other brokers.
 */
final class SelectionChanges {

    private final OffsetStore store;
    private final ObservingBrokers observers;
    private final TableScans scans;

    SelectionChanges(OffsetStore store, BrokerNames brokers, TableScans scans) {
        this.store = store;
        this.observers = new ObservingBrokers(store, brokers);
        this.scans = scans;
    }

    /** Proposes a change of the selected rows, except those whose key is {@code skipped}, or rejects the request. */
    void propose(TableChange change, RowSelection rows, Predicate<String> skipped, RequestExchange exchange) {
        Set<String> observing = observers.names();
        boolean coversObserver = rows.broker().equals(RowSelection.ANY_BROKER)
                ? !observing.isEmpty()
                : observing.contains(rows.broker());
        if (!coversObserver) {
            store.change(change, new ChangeResponder(exchange));
            return;
        }
        scans.submit(exchange, Consistency.LINEARIZABLE, new TableScan() {
            private final Set<String> affected = new HashSet<>();

            @Override
            public void row(String row, OffsetRow offsets) {
                if (rows.matches(row) && !skipped.test(row)) {
                    affected.add(RowKey.broker(row));
                }
            }

            @Override
            public void respond(ScanResponder table) {
                affected.retainAll(observers.names());
                if (!observers.rejectFor(affected, exchange)) {
                    store.change(change, new ChangeResponder(exchange));
                }
            }

            @Override
            public boolean isLarge() {
                return false;
            }
        });
    }
}
