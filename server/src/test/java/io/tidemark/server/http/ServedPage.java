package io.tidemark.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.settings.HttpSettings;
import io.tidemark.table.TableSummary;
import io.tidemark.testkit.cluster.Browser;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The web page and its API on a free port, over a fake store that is a healthy cluster of one node. */
final class ServedPage implements AutoCloseable {

    final ServedStore served;

    private final Map<String, HttpResource> resources = new HashMap<>(PageResources.all());
    private HttpListener listener;
    private final int port;
    private volatile String whyNotReady = "";

    ServedPage() throws Exception {
        served = ServedStore.withDefaults();
        served.store.statusIs(new StoreStatus(
                "n1",
                "c0ffee",
                StoreStatus.Role.LEADER,
                "n1",
                "127.0.0.1:10911",
                4,
                TableSummary.EMPTY,
                List.of(new StoreStatus.Member("n1", "127.0.0.1:10912", true, "127.0.0.1:10911")),
                List.of()));
        resources.putAll(ApiResources.of(
                served.store, served.listener.localRequests(), List.of(), () -> 0, () -> whyNotReady, "broker-a"));
        resources.put(
                "/api/v1/activity",
                (request, reply) -> reply.json(
                        200,
                        Map.of(
                                "timeMillis",
                                System.currentTimeMillis(),
                                "changedPositions",
                                0,
                                "commitSeconds",
                                Map.of("count", 0, "buckets", List.of()))));
        listener = listen(0);
        port = listener.address().getPort();
    }

    private HttpListener listen(int port) throws Exception {
        return HttpListener.start(
                new HttpSettings("127.0.0.1", port, Optional.empty(), List.of()), resources, new Troubles());
    }

    /** Replaces resources with fixed JSON responses, by path. */
    void respond(Map<String, ?> bodies) throws Exception {
        bodies.forEach((path, body) -> resources.put(path, (request, reply) -> reply.json(200, body)));
        stop();
        start();
    }

    void serve(String path, HttpResource resource) throws Exception {
        resources.put(path, resource);
        stop();
        start();
    }

    /** Makes a resource respond with an error. */
    void reject(String path, int status, String why) throws Exception {
        serve(path, (request, reply) -> reply.error(status, why));
    }

    void notReady(String why) {
        whyNotReady = why;
    }

    URI address(String target) {
        return URI.create("http://127.0.0.1:" + port + target);
    }

    void stop() {
        listener.close();
    }

    void start() throws Exception {
        listener = listen(port);
    }

    /** Loads the page with a URL fragment. */
    void show(Browser browser, String view) throws IOException {
        // A URL that differs only in its fragment would not reload the page.
        browser.show(URI.create("about:blank"));
        browser.show(address("/" + view));
    }

    void commit(CommitOffsetsBody.Builder batch) throws Exception {
        assertThat(served.connect().call(served.commitBatch(batch)).code()).isZero();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        served.close();
    }
}
