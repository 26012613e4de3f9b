package io.tidemark.table;

/**
 * The result of a watch: the current content of a claim's unseen changes.
 *
 * @param rows incomplete if {@code relist} is set. A deleted or cloned row is a replacing row with all its positions
 * @param relist whether changes may be missing, so that the broker must list all its positions
 */
public record BrokerChanges(BrokerRows rows, boolean relist) {

    /** Returns whether there is nothing to report. */
    public boolean isEmpty() {
        return !relist && rows.rows() == 0;
    }
}
