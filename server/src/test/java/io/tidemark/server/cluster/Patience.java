package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.BusyException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Retries requests after transient errors. A cluster may elect a leader at any time, on a busy machine even without a fault.
 */
final class Patience {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private Patience() {}

    /** A request to a node. */
    @FunctionalInterface
    interface Asking<T> {
        T ask() throws TidemarkException;
    }

    /**
     * Retries until the request succeeds.
     *
     * @throws TidemarkException a permanent error, or the last one at the timeout
     */
    static <T> T untilResponse(Asking<T> asking) throws TidemarkException {
        long deadline = System.nanoTime() + ClusterNode.PATIENCE.toNanos();
        while (true) {
            try {
                return asking.ask();
            } catch (BusyException | UnavailableException | OutcomeUnknownException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                pause();
            }
        }
    }

    /** Lets a client that was turned away not ask all the time. */
    static void pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** Waits until a node reports a warning that contains this text. */
    static void awaitWarning(ClusterNode node, String text) {
        await().atMost(ClusterNode.PATIENCE)
                .untilAsserted(() -> assertThat(node.awaitStatus().trouble()).anyMatch(line -> line.contains(text)));
    }
}
