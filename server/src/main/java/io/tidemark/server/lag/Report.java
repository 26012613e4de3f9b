package io.tidemark.server.lag;

import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueTurns;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A broker's report as this node keeps it.
 *
 * @param receivedNanos when it arrived, by this node's monotonic clock
 * @param heapBytes its estimated heap usage
 */
record Report(long token, long sequence, long receivedNanos, QueueReportBody body, long heapBytes) {
    /** The age from which a report gives only the last known status. Brokers report every 5 s. */
    private static final long EXPIRY_MILLIS = 20_000;

    /** Heap usage of a decoded body, beyond its bytes: in all, and for each topic and row. */
    private static final int BODY_BYTES = 256;

    private static final int ENTRY_BYTES = 16;

    /** @throws InvalidFieldException if the body is malformed */
    static Report of(long token, long sequence, long receivedNanos, byte[] encoded) {
        QueueReportBody body = QueueReportBody.decode(encoded);
        long entries = (long) body.topics().size() + body.rows().size();
        QueueDetails details = body.details();
        if (details != null) {
            entries += (long) details.readable().size()
                    + details.groups().size()
                    + details.rows().size()
                    + details.causes().size()
                    + details.reads().size()
                    + details.filters().size();
            QueueTurns turns = details.turns();
            entries += turns == null ? 0 : turns.rows().size() + turns.workers().size();
        }
        return new Report(token, sequence, receivedNanos, body, BODY_BYTES + encoded.length + ENTRY_BYTES * entries);
    }

    Optional<BrokerCatalog> catalog() {
        return Optional.ofNullable(body.details()).map(QueueDetails::catalog);
    }

    long ageMillis(long nowNanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - receivedNanos));
    }

    boolean isFresh(long nowNanos) {
        return ageMillis(nowNanos) < EXPIRY_MILLIS;
    }

    boolean isNewerThan(Report other) {
        return token != other.token ? token > other.token : sequence > other.sequence;
    }
}
