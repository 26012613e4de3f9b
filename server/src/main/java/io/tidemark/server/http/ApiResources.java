package io.tidemark.server.http;

import io.tidemark.advice.SiteReport;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFigures;
import io.tidemark.server.remoting.LocalRequests;
import io.tidemark.server.settings.ShownSetting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** All below {@code /api/v1/}, see docs/reference/http.md. */
public final class ApiResources {

    private final OffsetStore store;
    private final RemotingResponses responses;
    private final List<ShownSetting> settings;

    private ApiResources(OffsetStore store, RemotingResponses responses, List<ShownSetting> settings) {
        this.store = store;
        this.responses = responses;
        this.settings = settings;
    }

    /** Returns a node's API resources by path. */
    public static Map<String, HttpResource> of(
            OffsetStore store,
            LocalRequests requests,
            List<ShownSetting> settings,
            LongSupplier certificatesEndMillis,
            Supplier<String> whyNotReady,
            String defaultBroker) {
        RemotingResponses responses = new RemotingResponses(requests);
        ApiResources resources = new ApiResources(store, responses, settings);
        GroupResources groups = new GroupResources(responses);
        LagResources lag = new LagResources(responses);
        HistoryResources history = new HistoryResources(responses, defaultBroker);
        return Map.<String, HttpResource>ofEntries(
                Map.entry("/api/v1/cluster", new ClusterResource(store, certificatesEndMillis, whyNotReady)),
                Map.entry("/api/v1/brokers", resources::brokers),
                Map.entry("/api/v1/brokers/history/", history::eventsOfBroker),
                Map.entry("/api/v1/verdicts", resources::verdicts),
                Map.entry("/api/v1/report", resources::report),
                Map.entry("/api/v1/groups", groups::list),
                Map.entry("/api/v1/groups/", groups::describe),
                Map.entry("/api/v1/lag", lag::list),
                Map.entry("/api/v1/lag/", lag::describe),
                Map.entry("/api/v1/history", history::eventsOfAllGroups),
                Map.entry("/api/v1/history/", history::events),
                Map.entry("/api/v1/samples/", history::samples),
                Map.entry("/api/v1/as-of/", history::asOf),
                Map.entry("/api/v1/bookmarks", history::bookmarks),
                Map.entry("/api/v1/snapshots", resources::snapshots),
                Map.entry("/api/v1/settings", resources::settings));
    }

    private void brokers(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown();
        responses.ask(
                request.requester(),
                RequestCode.LIST_BROKERS,
                ExtFields.EMPTY,
                reply,
                response -> BrokerListBody.decode(response.body()));
    }

    private void verdicts(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown();
        responses.ask(
                request.requester(),
                RequestCode.CHECK_BROKERS,
                ExtFields.EMPTY,
                reply,
                response -> VerdictListBody.decode(response.body()));
    }

    private void report(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown(FieldName.REPORT);
        responses.ask(
                request.requester(),
                RequestCode.CHECK_BROKERS,
                ExtFields.of(FieldName.REPORT, request.extFields().build().getOr(FieldName.REPORT, "failovers")),
                reply,
                response -> SiteReport.decode(response.body()));
    }

    private record Snapshots(
            long index, long bytes, long tookMillis, long ageMillis, long failures, long diskFreeBytes) {}

    private void snapshots(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown();
        StoreFigures.Snapshots figures = store.figures().snapshots();
        reply.json(
                200,
                new Snapshots(
                        figures.index(),
                        figures.bytes(),
                        figures.took().toMillis(),
                        figures.age().toMillis(),
                        figures.failures(),
                        figures.diskFreeBytes()));
    }

    private record Settings(List<ShownSetting> settings) {}

    private void settings(HttpRequest request, HttpReply reply) throws IOException {
        request.requireKnown();
        reply.json(200, new Settings(settings));
    }
}
