package io.tidemark.failover.history.broker;

/**
 * A position of the history's broker.
 *
 * @param row {@code topic@group}
 */
public record Cell(String row, int queueId) {

    @Override
    public String toString() {
        return row + "/" + queueId;
    }
}
