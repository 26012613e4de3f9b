package io.tidemark.broker.simulation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a new consumer begins to read a queue.
 *
 * @param offset the broker's response to the query; null if it has no offset
 * @param own where the consumer begins, once the broker has corrected a missing offset or one beyond the queue
 * @param twin the same on the stock twin
 */
record Start(
        SimulatedBroker broker,
        Position position,
        List<Message> queue,
        @Nullable Long offset,
        int own,
        int twin) {
    static Start of(Setup setup, SimulatedBroker broker, Position position, @Nullable Long offset) {
        List<Message> queue = broker.store.queue(position);
        // The broker starts every group at 0 in a topic that is new.
        boolean fromLast = position.group().equals(Position.FROM_LAST)
                && position.topic().equals(Position.TOPIC)
                && !broker.store.deletesTopicFrom(0);
        int missing = fromLast ? queue.size() : 0;
        Long twinOffset = broker.tables.twin(position).offset();
        return new Start(
                broker,
                position,
                queue,
                offset,
                offset == null ? missing : corrected(setup, offset, queue.size()),
                twinOffset == null ? missing : corrected(setup, twinOffset, queue.size()));
    }

    private static int corrected(Setup setup, long offset, int end) {
        return offset <= end ? (int) offset : setup.restartsQueues() ? 0 : end;
    }

    Move twinMove() {
        return broker.tables.twin(position);
    }

    Violation violation(Violation.Kind kind, String consequence) {
        return new Violation(kind, this + ", so it " + consequence);
    }

    @Override
    public String toString() {
        return "%s on %s starts at %d (offset=%s) and its twin at %d (offset=%s) of %d"
                .formatted(
                        position,
                        broker.host.name,
                        own,
                        offset,
                        twin,
                        twinMove().offset(),
                        queue.size());
    }
}
