package io.tidemark.dist.image;

import io.tidemark.client.NoSpaceException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An application in a container that creates positions until the cluster rejects them. It then moves all offsets several
 * times, so that snapshots must copy their rows, and prints the number of positions. Rows are as in the sizing guide.
 */
final class FullTable {

    private static final int QUEUES = 8;
    private static final int ROWS_PER_BATCH = 100;
    private static final int MOVES = 3;

    private FullTable() {}

    public static void main(String[] servers) throws TidemarkException {
        try (TidemarkClient client = TidemarkClient.builder()
                .servers(servers)
                .deadline(Duration.ofMinutes(1))
                .resendUnknown(true)
                .build()) {
            int batches = fill(client);
            for (int move = 1; move <= MOVES; move++) {
                for (int number = 0; number < batches; number++) {
                    client.commitAll(batch(number, move));
                }
            }
            System.out.println(batches * ROWS_PER_BATCH * QUEUES);
        }
    }

    /** Returns the number of batches that fitted. */
    private static int fill(TidemarkClient client) throws TidemarkException {
        for (int number = 0; ; number++) {
            try {
                client.commitAll(batch(number, 0));
            } catch (NoSpaceException e) {
                System.err.println(e.getMessage());
                return number;
            }
        }
    }

    private static List<Position> batch(int number, int move) {
        List<Position> positions = new ArrayList<>();
        String group = "group-%018d".formatted(number);
        for (int row = 0; row < ROWS_PER_BATCH; row++) {
            String topic = "topic-%014d".formatted(row);
            for (int queue = 0; queue < QUEUES; queue++) {
                positions.add(new Position(PositionKey.of("", topic, group, queue), 1_000_000L + move));
            }
        }
        return positions;
    }
}
