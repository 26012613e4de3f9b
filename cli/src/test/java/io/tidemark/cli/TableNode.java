package io.tidemark.cli;

import io.tidemark.advice.BrokerFacts;
import io.tidemark.advice.SiteReport;
import io.tidemark.client.ScriptedNode;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.ChangedResponseHeader;
import io.tidemark.core.protocol.CloneGroupRequestHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.DeleteOffsetsRequestHeader;
import io.tidemark.core.protocol.DescribeGroupRequestHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.GroupListBody;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.QueryOffsetsBody;
import io.tidemark.core.protocol.QueryOffsetsResponseBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.table.RowSelection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A leader on loopback with a table in memory, which takes the requests of the command line as a real one does. */
public final class TableNode implements AutoCloseable {

    /** What it calls the default broker, whose positions name none. */
    static final String BROKER = "broker-a";

    /** When an offset of all groups last changed, 2026-01-01T00:00:00Z. */
    private static final long MOVED_MILLIS = 1_767_225_600_000L;

    private final ScriptedNode node = new ScriptedNode(this::respond);
    private final Map<PositionKey, Long> offsets =
            new TreeMap<>(Comparator.comparing(PositionKey::row).thenComparing(PositionKey::queueId));
    private final Set<PositionKey> held = new HashSet<>();
    private final Map<Integer, Function<RemotingCommand, byte[]>> scripted = new HashMap<>();
    private long revision = 100;
    private String brokerName = BROKER;
    private String clusterId = "uuid";

    /** Where clients reach the other member, as far as this one knows. */
    private String otherClient = "";

    private String staleLeader = "";

    /** What happens right after positions were committed. */
    private Runnable afterCommit = () -> {};

    private String objection = "";
    private Runnable beforeRead = () -> {};
    private Runnable beforeClone = () -> {};
    private Runnable beforeStatus = () -> {};
    private volatile ExtFields statusFields = ExtFields.of(FieldName.VERSION, BuildVersion.CURRENT);
    private volatile List<String> warnings = List.of();
    private int readsBefore;

    private BrokerListBody brokers = new BrokerListBody(true, List.of());

    private int failingCode;
    private int successesBefore;
    private @Nullable ErrorKind failure;

    public String address() {
        return node.address().toString();
    }

    /** Runs a command line against this node. */
    CommandRun run(String line) {
        return CommandRun.run(line + " --server " + address());
    }

    synchronized TableNode with(String broker, String topic, String group, int queueId, long offset) {
        offsets.put(PositionKey.of(broker, topic, group, queueId), offset);
        return this;
    }

    /** What it holds, as it is now. */
    synchronized Map<PositionKey, Long> table() {
        return Map.copyOf(offsets);
    }

    synchronized int size() {
        return offsets.size();
    }

    synchronized @Nullable Long offset(String broker, String topic, String group, int queueId) {
        return offsets.get(PositionKey.of(broker, topic, group, queueId));
    }

    synchronized boolean holds(String broker, String topic, String group, int queueId) {
        return held.contains(PositionKey.of(broker, topic, group, queueId));
    }

    /** Makes the check of a plan object to any change of the default broker. */
    synchronized void objects(String reason) {
        objection = reason;
    }

    synchronized void belongsTo(String otherClusterId) {
        clusterId = otherClusterId;
    }

    synchronized void isToldAnotherBrokerName(String name) {
        brokerName = name;
    }

    /** Delays every status response, as on an overloaded machine. */
    synchronized void reportsStatusAfter(Duration delay) {
        beforeStatus = () -> new CompletableFuture<Boolean>()
                .completeOnTimeout(true, delay.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    public void lists(BrokerListBody.Broker... claimed) {
        lists(new BrokerListBody(true, List.of(claimed)));
    }

    synchronized void lists(BrokerListBody list) {
        brokers = list;
    }

    /** Responds to requests with this code with a scripted body. */
    synchronized void serves(int code, Function<RemotingCommand, byte[]> body) {
        scripted.put(code, body);
    }

    /** Returns the ext fields of the requests with this code. */
    List<ExtFields> fields(int code) {
        return requests().stream()
                .filter(request -> request.code() == code)
                .map(RemotingCommand::extFields)
                .toList();
    }

    synchronized void knowsOtherAt(String clientAddress) {
        otherClient = clientAddress;
    }

    /** Names another node as the leader in the next status, and itself again afterwards. */
    synchronized void namesLeaderOnce(String clientAddress) {
        staleLeader = clientAddress;
    }

    void vanish() throws IOException {
        node.vanish();
    }

    synchronized void onCommit(Runnable event) {
        afterCommit = event;
    }

    synchronized void beforeClone(Runnable event) {
        beforeClone = event;
    }

    /** Runs an event just before the response to a read of named positions, after {@code reads} other reads. */
    synchronized void beforeRead(int reads, Runnable event) {
        readsBefore = reads;
        beforeRead = event;
    }

    /** Makes requests with this code fail after the given number of successes. */
    synchronized void fail(int code, int successes, ErrorKind kind) {
        failingCode = code;
        successesBefore = successes;
        failure = kind;
    }

    synchronized void recover() {
        failure = null;
    }

    /** All requests that came so far. */
    List<RemotingCommand> requests() {
        return node.requests();
    }

    /** How many requests with this code came. */
    long requests(int code) {
        return node.requests().stream()
                .filter(request -> request.code() == code)
                .count();
    }

    @Override
    public void close() throws IOException {
        node.close();
    }

    private synchronized void respond(RemotingCommand request, ScriptedNode.Peer peer) throws IOException {
        ErrorKind kind = failure;
        if (kind != null && request.code() == failingCode && successesBefore-- <= 0) {
            reject(peer, request, kind, "as the test wants");
            return;
        }
        Function<RemotingCommand, byte[]> body = scripted.get(request.code());
        if (body != null) {
            send(peer, request, page(), body.apply(request));
            return;
        }
        switch (request.code()) {
            case RequestCode.RESTORE_OFFSETS -> sendChanged(peer, request, restore(request));
            case RequestCode.NODE_STATUS -> {
                beforeStatus.run();
                send(peer, request, statusFields, status());
                staleLeader = "";
            }
            case RequestCode.QUERY_OFFSETS -> {
                if (readsBefore-- == 0) {
                    beforeRead.run();
                }
                send(peer, request, AnswerHeader.read(revision, false).toFields(), query(request));
            }
            case RequestCode.COMMIT_OFFSETS -> commit(peer, request);
            case RequestCode.RESET_OFFSETS -> {
                List<Position> positions = positions(request);
                positions.forEach(position -> {
                    offsets.put(position.key(), position.offset());
                    held.add(position.key());
                });
                sendChanged(peer, request, positions.size());
            }
            case RequestCode.LIST_GROUPS -> send(peer, request, page(), groups());
            case RequestCode.DESCRIBE_GROUP -> {
                String group =
                        DescribeGroupRequestHeader.from(request.extFields()).consumerGroup();
                send(peer, request, page(), describe(row -> RowKey.isOfGroup(row, group)));
            }
            case RequestCode.LIST_GROUP_LAG -> send(peer, request, page(), groupsWithoutLag(request));
            case RequestCode.DESCRIBE_GROUP_LAG ->
                peer.send(RemotingCommand.response(
                        request,
                        ErrorKind.NOT_FOUND.code(),
                        "no lag",
                        AnswerHeader.notFound(revision, false).toFields()));
            case RequestCode.LIST_OFFSETS -> send(peer, request, page(), describe(row -> true));
            case RequestCode.DELETE_OFFSETS -> sendChanged(peer, request, delete(request));
            case RequestCode.CLONE_GROUP -> sendChanged(peer, request, cloneGroup(request));
            case RequestCode.LIST_BROKERS, RequestCode.FORGET_BROKER -> respondAboutBrokers(peer, request);
            case RequestCode.CHECK_BROKERS -> send(peer, request, page(), checked(List.of()));
            case RequestCode.CHECK_CHANGE -> check(peer, request);
            case RequestCode.WRITE_SNAPSHOT ->
                send(peer, request, AnswerHeader.success(revision).toFields());
            default -> reject(peer, request, ErrorKind.UNSUPPORTED, "code " + request.code());
        }
    }

    /** Returns a node's response to {@code CHECK_BROKERS}. */
    static byte[] checked(List<BrokerCheck> checks) {
        return checked(checks, SiteReport.Failovers.UNREAD);
    }

    static byte[] checked(List<BrokerCheck> checks, SiteReport.Failovers failovers) {
        List<BrokerFacts> facts = checks.stream()
                .map(check -> new BrokerFacts(check, null, null, 0, List.of(), 0))
                .toList();
        SiteReport report = SiteReport.of(System.currentTimeMillis(), facts, List.of(), failovers);
        return JsonBody.encode(Map.of("brokers", checks, "report", report));
    }

    /** Unless the test has set an objection, responds as the previous release does. */
    private void check(ScriptedNode.Peer peer, RemotingCommand request) throws IOException {
        if (objection.isEmpty()) {
            reject(peer, request, ErrorKind.UNSUPPORTED, "code " + request.code());
        } else if (keys(CommitOffsetsBody.decode(request.body()).positions()).stream()
                .anyMatch(key -> RowKey.isOfBroker(key.row(), ""))) {
            send(peer, request, ExtFields.of(FieldName.OBJECTION, objection));
        } else {
            send(peer, request, ExtFields.EMPTY);
        }
    }

    private void respondAboutBrokers(ScriptedNode.Peer peer, RemotingCommand request) throws IOException {
        BrokerListBody list = brokers;
        if (request.code() == RequestCode.LIST_BROKERS) {
            send(peer, request, AnswerHeader.success(revision).toFields(), list.encode());
        } else {
            String name = request.extFields().require(FieldName.BROKER_NAME);
            List<BrokerListBody.Broker> kept = list.brokers().stream()
                    .filter(broker -> !broker.broker().equals(name))
                    .toList();
            brokers = new BrokerListBody(true, kept);
            sendChanged(peer, request, (long) list.brokers().size() - kept.size());
        }
    }

    private void commit(ScriptedNode.Peer peer, RemotingCommand request) throws IOException {
        List<Position> positions = positions(request);
        if (positions.stream().anyMatch(position -> held.contains(position.key()))) {
            reject(peer, request, ErrorKind.HELD, "the position was reset");
            return;
        }
        positions.forEach(position -> offsets.put(position.key(), position.offset()));
        afterCommit.run();
        send(peer, request, AnswerHeader.success(++revision).toFields());
    }

    private long restore(RemotingCommand request) {
        CommitOffsetsBody body = CommitOffsetsBody.decode(request.body());
        List<PositionKey> keys = keys(body.positions());
        for (int i = 0; i < keys.size(); i++) {
            if (body.offset(i) < 0) {
                offsets.remove(keys.get(i));
            } else {
                offsets.put(keys.get(i), body.offset(i));
            }
        }
        return keys.size();
    }

    private static void reject(ScriptedNode.Peer peer, RemotingCommand request, ErrorKind kind, String remark)
            throws IOException {
        peer.send(RemotingCommand.response(
                request, kind.code(), remark, AnswerHeader.error(kind).toFields()));
    }

    private static void send(ScriptedNode.Peer peer, RemotingCommand request, ExtFields fields, byte... body)
            throws IOException {
        peer.send(RemotingCommand.response(request, 0, null, fields, body));
    }

    private void sendChanged(ScriptedNode.Peer peer, RemotingCommand request, long changed) throws IOException {
        send(peer, request, new ChangedResponseHeader(++revision, changed).toFields());
    }

    void runsVersion(String version) {
        statusFields = ExtFields.of(FieldName.VERSION, version);
    }

    void warnsOf(String warning) {
        warnings = List.of(warning);
    }

    private ExtFields page() {
        return new PageResponseHeader(revision, false, false).toFields();
    }

    private byte[] status() {
        return new NodeStatusBody(
                        "n1",
                        "LEADER",
                        address(),
                        2,
                        revision,
                        "00000000000000ff",
                        clusterId,
                        brokerName,
                        "n1",
                        staleLeader.isEmpty() ? address() : staleLeader,
                        offsets.size(),
                        List.of(
                                new Member("n1", "127.0.0.1:2", "", true),
                                new Member("n2", "127.0.0.1:3", otherClient, true)),
                        warnings)
                .encode();
    }

    private byte[] query(RemotingCommand request) {
        List<PositionKey> keys = keys(QueryOffsetsBody.decode(request.body()).positions());
        return QueryOffsetsResponseBody.of(keys.stream()
                        .mapToLong(key -> offsets.getOrDefault(key, QueryOffsetsResponseBody.NONE))
                        .toArray())
                .encode();
    }

    private static List<Position> positions(RemotingCommand request) {
        CommitOffsetsBody body = CommitOffsetsBody.decode(request.body());
        List<PositionKey> keys = keys(body.positions());
        List<Position> positions = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            positions.add(new Position(keys.get(i), body.offset(i)));
        }
        return positions;
    }

    private static List<PositionKey> keys(PositionList list) {
        List<PositionKey> keys = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            int row = list.rowOf(i);
            keys.add(PositionKey.of(list.broker(row), list.topic(row), list.group(row), list.queueId(i)));
        }
        return keys;
    }

    private byte[] groups() {
        Map<String, List<PositionKey>> groups = new TreeMap<>();
        offsets.keySet()
                .forEach(key -> groups.computeIfAbsent(RowKey.group(key.row()), name -> new ArrayList<>())
                        .add(key));
        return new GroupListBody(groups.entrySet().stream()
                        .map(group -> new GroupListBody.Group(
                                group.getKey(),
                                (int) group.getValue().stream()
                                        .map(key -> RowKey.topic(key.row()))
                                        .distinct()
                                        .count(),
                                group.getValue().size(),
                                (int) group.getValue().stream()
                                        .map(key -> RowKey.broker(key.row()))
                                        .distinct()
                                        .count(),
                                MOVED_MILLIS,
                                MOVED_MILLIS + 1_000))
                        .toList())
                .encode();
    }

    private byte[] groupsWithoutLag(RemotingCommand request) {
        String broker = request.extFields().get(FieldName.BROKER_NAME);
        List<GroupLagSummary> groups = GroupListBody.decode(groups()).groups().stream()
                .filter(group -> broker == null
                        || offsets.keySet().stream()
                                .anyMatch(key -> RowKey.isOfGroup(key.row(), group.group())
                                        && RowKey.isOfBroker(key.row(), broker)))
                .map(group -> OlderLag.summary(
                        group.group(),
                        group.topics(),
                        group.positions(),
                        group.brokers(),
                        group.movedMillis(),
                        group.committedMillis(),
                        GroupStatus.IDLE,
                        null,
                        null,
                        group.positions(),
                        LagSeries.EMPTY))
                .toList();
        return new GroupLagListBody(groups, Map.of(), "", 0).encode();
    }

    private byte[] describe(Predicate<String> chosen) {
        GroupOffsetsBody.Builder body = GroupOffsetsBody.builder();
        offsets.forEach((key, offset) -> {
            String row = key.row();
            if (chosen.test(row)) {
                body.add(
                                RowKey.broker(row),
                                RowKey.topic(row),
                                RowKey.group(row),
                                key.queueId(),
                                offset,
                                held.contains(key))
                        .rowTimes(MOVED_MILLIS / 1_000, MOVED_MILLIS / 1_000 + 1);
            }
        });
        return body.build().encode();
    }

    private long delete(RemotingCommand request) {
        DeleteOffsetsRequestHeader header = DeleteOffsetsRequestHeader.from(request.extFields());
        RowSelection chosen = new RowSelection(
                header.topic(),
                header.consumerGroup(),
                header.allBrokers() ? RowSelection.ANY_BROKER : header.brokerName());
        int before = offsets.size();
        offsets.keySet().removeIf(key -> chosen.matches(key.row()));
        return (long) before - offsets.size();
    }

    private long cloneGroup(RemotingCommand request) {
        beforeClone.run();
        CloneGroupRequestHeader header = CloneGroupRequestHeader.from(request.extFields());
        RowSelection chosen = new RowSelection(
                header.topic(),
                header.sourceGroup(),
                header.allBrokers() ? RowSelection.ANY_BROKER : header.brokerName());
        Map<PositionKey, Long> clones = new HashMap<>();
        offsets.forEach((key, offset) -> {
            String row = key.row();
            if (chosen.matches(row) && !RowKey.isOfDerivedTopic(row)) {
                clones.put(
                        PositionKey.of(RowKey.broker(row), RowKey.topic(row), header.destinationGroup(), key.queueId()),
                        offset);
            }
        });
        Set<String> rows = clones.keySet().stream().map(PositionKey::row).collect(Collectors.toSet());
        offsets.keySet().removeIf(key -> rows.contains(key.row()));
        offsets.putAll(clones);
        return clones.size();
    }
}
