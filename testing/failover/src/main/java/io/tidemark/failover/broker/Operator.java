package io.tidemark.failover.broker;

import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.failover.history.broker.Cell;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * Resets, deletes and clones the rows of one broker. One thread at a time may make changes, and any thread may pick
 * rows and positions.
 *
 * <p>A row cannot be checked after a change with unknown outcome, so a new row takes its place.
 */
final class Operator {

    private static final int ROWS = 8;
    private static final int QUEUES = 4;

    /** One more than the unseen changes that a claim keeps. */
    private static final int OVERFLOW_POSITIONS = 16_385;

    private final BrokerClient client;
    private final BrokerRecorder recorder;
    private final Random random;
    private final List<String> rows = new CopyOnWriteArrayList<>();

    Operator(BrokerClient client, BrokerRecorder recorder, Random random) {
        this.client = client;
        this.recorder = recorder;
        this.random = random;
        IntStream.range(0, ROWS).forEach(i -> rows.add(newRow()));
    }

    String anyRow(Random choices) {
        return rows.get(choices.nextInt(ROWS));
    }

    Cell anyCell(Random choices) {
        return new Cell(anyRow(choices), choices.nextInt(QUEUES));
    }

    /** Attempts one random change; returns whether it was acknowledged. */
    boolean change() {
        int index = random.nextInt(ROWS);
        String row = rows.get(index);
        Status status = switch (random.nextInt(4)) {
            case 0 -> client.delete(row);
            case 1 -> client.cloneRow(rows.get((index + random.nextInt(1, ROWS)) % ROWS), row);
            default ->
                client.reset(new Reset(
                        row,
                        recorder.uniqueNumber(),
                        random.ints(2, 0, QUEUES).distinct().boxed().toList()));
        };
        if (status == Status.UNKNOWN) {
            rows.set(index, newRow());
        }
        return status == Status.OK;
    }

    /** Resets so many positions at once that the claim's unseen changes overflow, and deletes those positions again. */
    void overflow() {
        String row = newRow();
        List<Integer> queueIds = IntStream.range(0, OVERFLOW_POSITIONS).boxed().toList();
        BrokerClient.patiently(
                "a large reset", () -> ifOk(client.reset(new Reset(row, recorder.uniqueNumber(), queueIds))));
        BrokerClient.patiently("a large delete", () -> ifOk(client.delete(row)));
    }

    private static Optional<Status> ifOk(Status status) {
        return Optional.of(status).filter(Status.OK::equals);
    }

    private String newRow() {
        return "orders@group-" + recorder.uniqueNumber();
    }
}
