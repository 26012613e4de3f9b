package io.tidemark.cli.plan;

import io.tidemark.client.BrokerStatus;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.table.Claim;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Paces an import to the attached brokers, which confirm changes about once a second. If a broker's unseen changes
 * overflow, it keeps its own offsets for active rows, and the imported ones are lost. An import therefore pauses well
 * before the limits, which leaves space for a batch and for other clients' changes.
 */
final class BrokerBacklog {

    /** The most positions to commit between two calls of {@link #awaitSpace}. */
    static final int BATCH_POSITIONS_MAX = Claim.UNSEEN_CHANGES_MAX / 4;

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private BrokerBacklog() {}

    /**
     * Waits until the named brokers have space for another batch, even if they have detached meanwhile.
     *
     * @return empty, or after the timeout, the broker with the most unseen changes
     */
    static Optional<BrokerStatus> awaitSpace(TidemarkClient client, Set<String> names, Duration timeout)
            throws TidemarkException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            List<BrokerStatus> all = client.listBrokers().brokers();
            // Other brokers may never confirm their changes, so they only lower the threshold.
            long threshold =
                    unseenChanges(all) <= Claim.UNSEEN_CHANGES_TOTAL_MAX / 2 ? Claim.UNSEEN_CHANGES_MAX / 2 : 0;
            Optional<BrokerStatus> behind = all.stream()
                    .filter(broker -> names.contains(broker.name()) && broker.unseenChanges() > threshold)
                    .max(Comparator.comparingLong(BrokerStatus::unseenChanges));
            if (behind.isEmpty() || System.nanoTime() - deadline >= 0) {
                return behind;
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    static long unseenChanges(List<BrokerStatus> brokers) {
        return brokers.stream().mapToLong(BrokerStatus::unseenChanges).sum();
    }
}
