package io.tidemark.server.http;

import io.tidemark.raft.OffsetStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** {@code /health/live} and {@code /health/ready}: 200, or 503 with the reason. Served from cached values. */
public final class HealthResources {

    private final OffsetStore store;
    private final NodeHealth health;

    private HealthResources(OffsetStore store, NodeHealth health) {
        this.store = store;
        this.health = health;
    }

    /** Returns both resources by path. */
    public static Map<String, HttpResource> of(OffsetStore store, NodeHealth health) {
        HealthResources resources = new HealthResources(store, health);
        return Map.of("/health/live", resources::live, "/health/ready", resources::ready);
    }

    /** @param why the reason, or "" if the node is live */
    private record Live(boolean live, String why) {}

    /**
     * @param why the reason, or "" if the node is ready
     * @param trouble active warnings, including what a starting node is waiting for
     */
    private record Ready(boolean ready, String why, List<String> trouble) {}

    private void live(HttpRequest request, HttpReply reply) throws IOException {
        String why = health.whyNotLive();
        reply.json(status(why), new Live(why.isEmpty(), why));
    }

    private void ready(HttpRequest request, HttpReply reply) throws IOException {
        String why = health.whyNotReady();
        reply.json(status(why), new Ready(why.isEmpty(), why, store.status().troubles()));
    }

    private static int status(String why) {
        return why.isEmpty() ? 200 : 503;
    }
}
