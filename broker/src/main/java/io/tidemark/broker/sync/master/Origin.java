package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.wire.Row;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** What a master's next merge starts from: its table and its log when the term began, or when it lost its claim. Not thread-safe. */
final class Origin {
    final TableCopy table;

    /** The end of the log. */
    final long logEnd;

    /** Whether the broker has been master without a claim, so that the log's tail may differ from that of its slaves. */
    final boolean ranDetached;

    /** The table's row. */
    TableState state;

    /** The changes in {@link #table} that an earlier publisher of the term has not sent, by row name. */
    final Map<String, Row> unsent = new HashMap<>();

    /** After an overflow, the lineage that this master last sent. It stands in if the nodes keep none. */
    String sentLineage = "";

    /** Whether this master had applied or reported the changes up to the table's revision when an internal error occurred. */
    boolean isRetry;

    /** What the broker has seen as a slave. */
    Witness witness = new Witness();

    /** Whether the table has taken a state that its log proves. */
    boolean hasTakenState;

    /** The resets that such a state held and that lie ahead of the table, by row name and queue id. */
    final Map<String, Map<Integer, Long>> heldAhead = new HashMap<>();

    /** Moves the table to its master's branch. */
    final Runnable beforeChange;

    Origin(OwnStore store, long logEnd, Runnable beforeChange) {
        this.beforeChange = beforeChange;
        TableState saved = store.mark.restart();
        // Tidemark knows as little of a merge that was never published as of a branch without a merge.
        this.state = store.record.ranUnmerged() ? saved.detached() : saved;
        this.logEnd = logEnd;
        this.ranDetached = state.has(TableState.DETACHED);
        this.table = TableCopy.of(store.offsets);
        Consumer<String> listener = store.mark.rewindListener();
        table.onRewind(row -> {
            beforeChange.run();
            listener.accept(row);
        });
    }
}
