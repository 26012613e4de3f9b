package io.tidemark.cli.plan;

import io.tidemark.client.BrokerStatus;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Claim;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Paces an import to the attached brokers, which confirm changes about once a second. If a broker's unseen changes
 * overflow, it keeps its own offsets for active rows, and the imported ones are lost. An import therefore adds a batch
 * only while at most half of each limit is used, which also leaves space for other clients' changes.
 */
final class BrokerBacklog {

    /** The most positions to commit between two calls of {@link #awaitSpace}. */
    static final int BATCH_POSITIONS_MAX = Claim.UNSEEN_CHANGES_MAX / 4;

    /** Longer than the 10 s after which a dead broker counts as detached. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private BrokerBacklog() {}

    /**
     * Waits until the named brokers have space for another batch. Detached brokers are ignored.
     *
     * @return empty, or after the timeout, the broker with the most unseen changes
     */
    static Optional<BrokerStatus> awaitSpace(TidemarkClient client, Set<String> names, Duration timeout)
            throws TidemarkException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            List<BrokerStatus> attached = client.listBrokers().brokers().stream()
                    .filter(broker -> broker.attached() && names.contains(broker.name()))
                    .toList();
            if (haveSpace(attached)) {
                return Optional.empty();
            }
            if (System.nanoTime() - deadline >= 0) {
                return attached.stream().max(Comparator.comparingLong(BrokerStatus::unseenChanges));
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    private static boolean haveSpace(List<BrokerStatus> brokers) {
        return brokers.stream().allMatch(broker -> broker.unseenChanges() <= Claim.UNSEEN_CHANGES_MAX / 2)
                && brokers.stream().mapToLong(BrokerStatus::unseenChanges).sum() <= Claim.UNSEEN_CHANGES_TOTAL_MAX / 2;
    }
}
