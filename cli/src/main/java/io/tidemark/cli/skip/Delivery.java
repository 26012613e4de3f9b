package io.tidemark.cli.skip;

import io.tidemark.advice.Skip;
import io.tidemark.advice.SkipNote;
import io.tidemark.cli.output.Progress;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerRetries;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The delivery of one skipped range through its group's retry topic.
 *
 * @param logPositions by queue offset, the messages that the broker still has and that the group subscribes to
 * @param deleted how many of the range's messages the broker no longer has
 * @param filtered how many of them the group does not subscribe to
 */
record Delivery(
        Skip skip,
        Skip.Range range,
        BrokerQueues master,
        NavigableMap<Long, Long> logPositions,
        long deleted,
        long filtered) {

    private static final int ENTRIES_MAX = 1_000;

    /** A run that is killed has not recorded what it sent within this time. */
    private static final long RECORD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** @param tags the group's filter, which the retry topic does not apply; empty for all messages */
    static Delivery plan(Skip skip, Skip.Range range, BrokerQueues master, Set<String> tags) throws TidemarkException {
        NavigableMap<Long, Long> logPositions = new TreeMap<>();
        long first = Math.min(range.to() + 1, Math.max(range.from(), master.start(skip.topic(), range.queueId())));
        long offset = first;
        for (long before = -1; offset <= range.to() && offset > before; ) {
            before = offset;
            int count = (int) Math.min(ENTRIES_MAX, range.to() - offset + 1);
            for (long position : master.logPositions(skip.topic(), range.queueId(), offset, count)) {
                if (tags.isEmpty() || tags.contains(master.message(position).tag())) {
                    logPositions.put(offset, position);
                }
                offset++;
            }
        }
        return new Delivery(
                skip,
                range,
                master,
                logPositions,
                first - range.from() + range.to() + 1 - offset,
                offset - first - logPositions.size());
    }

    /**
     * Sends the messages, and records each part in the history after it was sent, so that no failure loses a message.
     *
     * @param isCancelled ends the delivery early, with a record of all that was sent
     * @return the revision of the last record; 0 if there is none
     */
    long carryOut(Operation operation, Progress progress, BooleanSupplier isCancelled) throws TidemarkException {
        BrokerRetries retries = new BrokerRetries(master);
        long unrecorded = range.from();
        long recordedNanos = System.nanoTime();
        for (Map.Entry<Long, Long> message : logPositions.entrySet()) {
            if (isCancelled.getAsBoolean()) {
                return record(operation, unrecorded, message.getKey() - 1);
            } else if (System.nanoTime() - recordedNanos >= RECORD_NANOS) {
                record(operation, unrecorded, message.getKey() - 1);
                unrecorded = message.getKey();
                recordedNanos = System.nanoTime();
            }
            try {
                retries.redeliver(skip.group(), skip.topic(), message.getValue());
            } catch (TidemarkException e) {
                record(operation, unrecorded, message.getKey() - 1);
                throw e;
            }
            progress.advance(1);
        }
        return record(operation, unrecorded, range.to());
    }

    private long record(Operation operation, long from, long to) throws TidemarkException {
        return from > to
                ? 0
                : operation.note(
                        skip.broker(),
                        SkipNote.Kind.DELIVERED.token(),
                        SkipNote.text(
                                "sent to the retry topic",
                                skip.group(),
                                skip.topic(),
                                new Skip.Range(range.queueId(), from, to)));
    }
}
