package io.tidemark.server.remoting;

import static io.tidemark.core.protocol.RequestCode.COMMIT_OFFSETS;
import static io.tidemark.core.protocol.RequestCode.QUERY_CONSUMER_OFFSET;
import static io.tidemark.core.protocol.RequestCode.UPDATE_CONSUMER_OFFSET;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.QueryConsumerOffsetRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.UpdateConsumerOffsetRequestHeader;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.lag.MeteredGroups;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.settings.LimitSettings;
import io.tidemark.server.settings.ListenSettings;
import io.tidemark.server.settings.TlsSettings;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A listener on a free port of loopback over a {@link FakeOffsetStore}; closes the clients it made. */
public final class ServedStore implements AutoCloseable {

    public static final String BROKER = "broker-a";

    public final FakeOffsetStore store = new FakeOffsetStore();
    public final NodeLag lag = new NodeLag(store, new MeteredGroups(1_000, false));
    public final RemotingListener listener;

    final Troubles troubles = new Troubles();

    /** The limits for which clients were rejected, in order. */
    public final List<ClientLimit> limited = new CopyOnWriteArrayList<>();

    private final RequestObserver observer = new RequestObserver() {
        @Override
        public void limited(ClientLimit limit) {
            limited.add(limit);
        }
    };

    private final List<RawClient> clients = new ArrayList<>();
    private final AtomicInteger opaque = new AtomicInteger();

    public ServedStore(ListenSettings settings) throws ListenException {
        this(settings, AccessControl.open());
    }

    /** One that asks for accounts. */
    public ServedStore(ListenSettings settings, AccessControl access) throws ListenException {
        listener = RemotingListener.start(settings, store, lag, BROKER, "127.0.0.1:10911", access, observer, troubles);
    }

    public static ServedStore withDefaults() throws ListenException {
        return new ServedStore(defaults());
    }

    public static ServedStore withAccess(AccessControl access) throws ListenException {
        return new ServedStore(defaults(), access);
    }

    public static ListenSettings defaults() {
        return settings(4_096, Duration.ofMinutes(2));
    }

    public static ListenSettings settings(int connectionsMax, Duration idle) {
        return settings(connectionsMax, LimitSettings.NONE, idle);
    }

    public static ListenSettings settings(int connectionsMax, LimitSettings limits, Duration idle) {
        return new ListenSettings(
                "127.0.0.1",
                0,
                connectionsMax,
                limits,
                idle,
                16_384,
                8 << 20,
                16 << 20,
                64 << 20,
                1 << 20,
                1 << 19,
                2,
                Optional.empty());
    }

    /** The same settings with TLS. */
    static ListenSettings withTls(ListenSettings plain, TlsSettings tls) {
        return new ListenSettings(
                plain.address(),
                plain.port(),
                plain.connectionsMax(),
                plain.limits(),
                plain.connectionIdle(),
                plain.connectionRequestsMax(),
                plain.connectionRequestBytesMax(),
                plain.frameBytesMax(),
                plain.stalledBytesMax(),
                plain.writeBufferHighBytes(),
                plain.writeBufferLowBytes(),
                plain.workerThreads(),
                Optional.of(tls));
    }

    /** Returns settings that limit a frame to 64 KiB. */
    public static ListenSettings smallFrames() {
        return new ListenSettings(
                "127.0.0.1",
                0,
                10,
                LimitSettings.NONE,
                Duration.ofMinutes(2),
                100,
                8 << 20,
                65_536,
                64 << 20,
                1 << 20,
                1 << 19,
                1,
                Optional.empty());
    }

    /** Parses fields that are written as {@code name=value name=value}. */
    public static ExtFields parseFields(String text) {
        ExtFields.Builder fields = ExtFields.builder();
        for (String field : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
            fields.add(field.substring(0, field.indexOf('=')), field.substring(field.indexOf('=') + 1));
        }
        return fields.build();
    }

    public RawClient connect() throws IOException {
        RawClient client = RawClient.connect(listener.address());
        clients.add(client);
        return client;
    }

    /** Has the listener write what it noted for the log, and returns what that has got so far. */
    List<String> written(CapturedLog log) {
        listener.writeLog();
        return log.lines();
    }

    public RemotingCommand request(int code, ExtFields fields) {
        return request(code, fields, new byte[0]);
    }

    public RemotingCommand request(int code, ExtFields fields, byte[] body) {
        ExtFields sent =
                RequestCode.isOfBrokerPlugin(code) ? fields.with(FieldName.VERSION, BuildVersion.CURRENT) : fields;
        return RemotingCommand.request(code, opaque.incrementAndGet(), sent, body);
    }

    public RemotingCommand commit(int queueId, long offset) {
        return commit("", queueId, offset);
    }

    public RemotingCommand commit(String broker, int queueId, long offset) {
        return request(
                UPDATE_CONSUMER_OFFSET,
                new UpdateConsumerOffsetRequestHeader("group", "topic", queueId, offset, broker).toFields());
    }

    public RemotingCommand query(int queueId) {
        return query("", queueId, Consistency.LINEARIZABLE);
    }

    public RemotingCommand query(String broker, int queueId, Consistency consistency) {
        return request(
                QUERY_CONSUMER_OFFSET,
                new QueryConsumerOffsetRequestHeader("group", "topic", queueId, broker, consistency).toFields());
    }

    public RemotingCommand commitBatch(CommitOffsetsBody.Builder body) {
        return request(COMMIT_OFFSETS, ExtFields.EMPTY, body.build().encode());
    }

    @Override
    public void close() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
        listener.close();
        lag.close();
        store.close();
    }
}
