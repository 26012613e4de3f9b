package io.tidemark.broker.wire;

import io.tidemark.broker.settings.PluginSettings;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one broker name, sent to a cluster over one socket at a time.
 *
 * <p>The first call connects to a random server, and to further ones while that is silent. Each call takes at most the
 * request timeout plus a watch's {@code waitMillis}, and sends a write only once. After a failure that another node might
 * not have, the next call connects to the next server. Writes move to the leader when a follower responds to one.
 */
public final class ClusterConnection implements Tidemark, ReplicaSink {
    static final int DESCRIBE_CLAIM = 11019;
    private static final int CLAIM_BROKER = 11020;
    private static final int WRITE_BROKER_OFFSETS = 11021;
    private static final int ADVANCE_BROKER_OFFSETS = 11022;
    private static final int LIST_BROKER_OFFSETS = 11023;
    private static final int WATCH_BROKER = 11024;
    private static final int REPORT_QUEUES = 11041;
    private static final int NOTE_BROKER = 11050;
    private static final int FOLLOW_BROKER = 11051;
    private static final int REPORT_MEMBER = 11052;

    /** Lets a node reject a jar that is too old for it. It is "" outside the jar. */
    private static final String VERSION =
            Objects.toString(ClusterConnection.class.getPackage().getImplementationVersion(), "");

    private final Cluster cluster;
    private final String brokerName;
    private final boolean observing;

    /** The cluster that sent the feed's last page, or "". */
    private String followedCluster = "";

    private boolean isLastWriteConfirmed;
    private Consumer<List<String>> questions = topics -> {};

    /** Creates a connection that takes every listed server for a node of the same cluster. */
    public ClusterConnection(PluginSettings settings, String brokerName) {
        this(settings, brokerName, null);
    }

    /** @param guard shared by all connections of the broker */
    public ClusterConnection(PluginSettings settings, String brokerName, @Nullable ClusterGuard guard) {
        this.brokerName = brokerName;
        this.cluster = new Cluster(settings, guard, () -> request(DESCRIBE_CLAIM));
        this.observing = settings.observes;
    }

    /** Sets the listener that gets the topics whose facts a node wants reported at once, and returns this connection. */
    public ClusterConnection passingQuestionsTo(Consumer<List<String>> listener) {
        questions = listener;
        return this;
    }

    @Override
    public String clusterId() {
        return cluster.guard == null ? "" : cluster.guard.clusterId();
    }

    @Override
    public MasterClaim describeClaim() throws IOException {
        return cluster.read(() -> request(DESCRIBE_CLAIM), ClusterConnection::decodeClaim);
    }

    @Override
    public void claim(long previousToken, long epoch, String owner, long session, boolean acting) throws IOException {
        RequestFrame request = request(CLAIM_BROKER)
                .field("previousToken", previousToken)
                .field("epoch", epoch)
                .field("owner", owner)
                .field("session", session)
                .fieldIf(acting, "acting", true);
        cluster.call(request, 0, response -> response.number("revision"));
    }

    @Override
    public List<RejectedOffset> write(Write write) throws IOException {
        RequestFrame request = request(WRITE_BROKER_OFFSETS)
                .field("token", write.token)
                .field("sequence", write.sequence)
                .field("seen", write.seen)
                .field("logPosition", write.logPosition)
                .fieldIf(write.mark != 0, "mark", write.mark)
                .fieldIf(write.skipped != 0, "skipped", write.skipped)
                .fieldIf(!write.lineage.isEmpty(), "lineage", write.lineage)
                .fieldIf(observing, "observing", true)
                .fieldIf(write.mayWait, "mayWait", true)
                .fieldIf(write instanceof Write.Awaited, "confirm", true);
        if (write instanceof Write.ByAdmin) {
            Write.ByAdmin change = (Write.ByAdmin) write;
            request.field("kind", Texts.label(change.command.kind))
                    .field("address", change.command.address)
                    .field("reason", change.command.reason)
                    .field("operation", change.command.operation)
                    .field("previous", Base64.getEncoder().encodeToString(Bodies.encodeRows(change.previous)));
        }
        return send(request, write.rows);
    }

    @Override
    public boolean isLastWriteConfirmed() {
        return isLastWriteConfirmed;
    }

    @Override
    public List<RejectedOffset> advance(long token, long sequence, List<Row> rows) throws IOException {
        return send(request(ADVANCE_BROKER_OFFSETS).field("token", token).field("sequence", sequence), rows);
    }

    @Override
    public RowPage list(String after) throws IOException {
        RequestFrame request = request(LIST_BROKER_OFFSETS).fieldIf(!after.isEmpty(), "after", after);
        return cluster.call(request, 0, ClusterConnection::decodePage);
    }

    @Override
    public RowPage row(String key) throws IOException {
        return cluster.read(() -> request(LIST_BROKER_OFFSETS).field("row", key), ClusterConnection::decodePage);
    }

    @Override
    public RowPage watch(long since, int waitMillis) throws IOException {
        RequestFrame request =
                request(WATCH_BROKER).field("since", since).fieldIf(waitMillis != 0, "waitMillis", waitMillis);
        return cluster.call(request, waitMillis, ClusterConnection::decodePage);
    }

    @Override
    public FeedPage follow(long since, int waitMillis) throws IOException {
        RequestFrame request = request(FOLLOW_BROKER)
                .fieldIf(since != FeedPage.NO_REVISION, "since", since)
                .fieldIf(waitMillis != 0, "waitMillis", waitMillis);
        return cluster.poll(request, waitMillis, response -> {
            // A restored cluster uses revisions again, so its node cannot tell that since is not one of its own.
            boolean replaced = !followedCluster.isEmpty() && !followedCluster.equals(cluster.clusterId());
            FeedPage page = new FeedPage(
                    response.number("revision"),
                    decodeClaim(response),
                    replaced ? Collections.emptyList() : Bodies.decodeRows(response.body()),
                    replaced || response.flag("relist"));
            followedCluster = cluster.clusterId();
            return page;
        });
    }

    @Override
    public void note(String kind, String text, boolean informational) throws IOException {
        RequestFrame request = request(NOTE_BROKER)
                .field("kind", kind)
                .field("text", text)
                .fieldIf(informational, "informational", true);
        cluster.call(request, 0, response -> response);
    }

    @Override
    public void report(long token, long sequence, QueueReport report) throws IOException {
        RequestFrame request = request(REPORT_QUEUES).field("token", token).field("sequence", sequence);
        cluster.call(request.body(report.encode()), 0, response -> response);
    }

    @Override
    public Retirements reportMember(ReplicaReport report) throws IOException {
        // Nodes ignore a duplicate, so a silent node need not delay the report.
        return cluster.read(
                () -> request(REPORT_MEMBER).body(report.toBytes()),
                response -> new Retirements(
                        response.number("retiredMillis"),
                        Arrays.stream(response.optionalText("retiredBrokers").split(",", -1))
                                .filter(name -> !name.isEmpty())
                                .collect(Collectors.toList())));
    }

    @Override
    public long pauseMillis() {
        return cluster.pauseMillis();
    }

    @Override
    public void close() {
        cluster.close();
    }

    private RequestFrame request(int code) {
        return request(code, brokerName);
    }

    static RequestFrame request(int code, String brokerName) {
        return new RequestFrame(code).field("bname", brokerName).fieldIf(!VERSION.isEmpty(), "version", VERSION);
    }

    private List<RejectedOffset> send(RequestFrame request, List<Row> rows) throws IOException {
        return cluster.write(request.body(Bodies.encodeRows(rows)), response -> {
            isLastWriteConfirmed = response.flag("confirmed");
            String topics = response.optionalText("reportTopics");
            if (!topics.isEmpty()) {
                questions.accept(Arrays.asList(topics.split(",", -1)));
            }
            return Bodies.decodeRejections(response.body(), rows);
        });
    }

    private static MasterClaim decodeClaim(Response response) throws ProtocolException {
        long token = response.number("token");
        if (token == 0) {
            return response.optionalText("forgotten").equals("true") ? MasterClaim.FORGOTTEN : MasterClaim.NONE;
        }
        return new MasterClaim(
                token,
                response.number("epoch"),
                response.number("session"),
                response.number("sequence"),
                response.number("idleMillis"),
                response.number("mark"),
                response.number("markEpoch"),
                response.number("logPosition"),
                response.number("skipped"),
                response.text("owner"),
                response.flag("acting"),
                response.optionalText("lineage"));
    }

    private static RowPage decodePage(Response response) throws ProtocolException {
        return new RowPage(
                response.number("revision"),
                Bodies.decodeRows(response.body()),
                response.flag("more"),
                response.flag("relist"));
    }
}
