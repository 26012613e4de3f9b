package io.tidemark.server.request;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.PositionList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the position keys of one batch. Each row key is built and validated once, and shared by its positions. */
public final class BatchRows {

    private final PositionList positions;
    private final BrokerNames brokers;
    private final @Nullable String[] rows;

    public BatchRows(PositionList positions, BrokerNames brokers) {
        this.positions = positions;
        this.brokers = brokers;
        this.rows = new String[positions.rowCount()];
    }

    /**
     * Returns the key of the position at this index in the batch.
     *
     * @throws InvalidPositionException if one of its names or its queue id is invalid
     */
    public PositionKey key(int position) {
        return new PositionKey(row(positions.rowOf(position)), positions.queueId(position));
    }

    /**
     * Returns the batch's positions with their offsets.
     *
     * @throws InvalidFieldException if a position is invalid; the message names the position and the field
     */
    public List<Position> positions(CommitOffsetsBody body) {
        int size = body.positions().size();
        List<Position> all = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            try {
                all.add(new Position(key(i), body.offset(i)));
            } catch (InvalidPositionException e) {
                throw WireNames.invalidInBatch(i, e);
            }
        }
        return all;
    }

    private String row(int number) {
        String row = rows[number];
        if (row == null) {
            String broker = brokers.resolve(positions.broker(number));
            row = PositionKey.of(broker, positions.topic(number), positions.group(number), 0)
                    .row();
            rows[number] = row;
        }
        return row;
    }
}
