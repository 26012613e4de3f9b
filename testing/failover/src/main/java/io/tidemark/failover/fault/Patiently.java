package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.util.Optional;

/** Repeats a fault's own request until it succeeds, because a busy machine causes elections. */
final class Patiently {

    private Patiently() {}

    /** One request. */
    @FunctionalInterface
    interface Request<R> {
        R send(TidemarkConnection connection) throws TidemarkException;
    }

    static <R> R untilResponse(ClusterNode node, Request<R> request) {
        return await(node + " responds")
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> tryOnce(node, request), Optional::isPresent)
                .orElseThrow();
    }

    private static <R> Optional<R> tryOnce(ClusterNode node, Request<R> request) {
        try (TidemarkConnection connection = node.connect()) {
            return Optional.of(request.send(connection));
        } catch (TidemarkException e) {
            return Optional.empty();
        }
    }
}
