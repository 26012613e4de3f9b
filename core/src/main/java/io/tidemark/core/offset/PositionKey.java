package io.tidemark.core.offset;

/**
 * Identifies a position by row and queue id. Keys are comparable so that a {@code HashMap} stays fast even if a client
 * chooses names whose hash codes collide.
 *
 * @param row the row's key, see {@link RowKey}
 * @param queueId 0 to 65,535
 */
public record PositionKey(String row, int queueId) implements Comparable<PositionKey> {

    /** Maximum queue id. */
    public static final int QUEUE_ID_MAX = 65_535;

    public PositionKey {
        if (queueId < 0 || queueId > QUEUE_ID_MAX) {
            throw new InvalidPositionException(
                    InvalidPositionException.Field.QUEUE_ID, "queueId=" + queueId + ", expected 0 to " + QUEUE_ID_MAX);
        }
    }

    /**
     * Creates a key from the names that a client sends.
     *
     * @param broker the broker's name, or "" for the default table
     * @throws InvalidPositionException if a part violates RocketMQ's rules; the exception identifies the first invalid
     *     part
     */
    public static PositionKey of(String broker, String topic, String group, int queueId) {
        return new PositionKey(RowKey.of(broker, topic, group), queueId);
    }

    @Override
    public int compareTo(PositionKey other) {
        int byRow = row.compareTo(other.row);
        return byRow != 0 ? byRow : Integer.compare(queueId, other.queueId);
    }
}
