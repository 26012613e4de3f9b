package io.tidemark.failover.fault;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.core.protocol.SerializeType;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.NodeLog;
import io.tidemark.testkit.wire.HessianObject;
import io.tidemark.testkit.wire.RaftPortClient;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.WireRequests;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IllformedLocaleException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * F33: both ports get objects of a forbidden class, serialized by Java and by Hessian. It is a harmless JDK class that a node
 * never needs. The JVM's class-loading log shows whether it was loaded.
 */
final class SerializedObjects implements Fault {

    private static final Class<?> MARKER = IllformedLocaleException.class;

    /** A Raft message class that the log must contain, to prove that the log works. */
    private static final String ALLOWED = "io.tidemark.raft.rpc.HelloRequest";

    private static final List<String> MESSAGES = List.of(
            MARKER.getName(),
            ALLOWED,
            "io.tidemark.raft.rpc.ForwardRequest",
            "io.tidemark.raft.rpc.PeerStateRequest",
            "com.alipay.sofa.jraft.rpc.RpcRequests$RequestVoteRequest",
            "com.alipay.sofa.jraft.rpc.RpcRequests$PingRequest",
            "com.alipay.sofa.jraft.rpc.CliRequests$GetPeersRequest");

    /** Hessian's id, and ids of serializations that do not exist. */
    private static final List<Integer> CODECS = List.of(RaftPortClient.HESSIAN, 0, 2, 11);

    private final WireRequests requests = new WireRequests();

    @Override
    public String id() {
        return "F33";
    }

    @Override
    public String title() {
        return "serialized Java and Hessian objects to both ports";
    }

    @Override
    public void prepare(Stage stage) {
        for (ClusterNode node : stage.cluster().nodes()) {
            node.jvmOption("-Xlog:class+load:file=" + classLog(node));
        }
    }

    @Override
    public void strike(Round round) throws Exception {
        round.cluster().awaitAllFollow();
        List<byte[]> objects = objects();
        Map<String, Integer> responses = new TreeMap<>();
        List<NodeLog> logs = round.cluster().nodes().stream().map(NodeLog::new).toList();
        Bystanders bystanders = new Bystanders(round);
        round.faultBegins();
        for (ClusterNode node : round.cluster().nodes()) {
            for (byte[] object : objects) {
                toClientPort(round, node, object);
                for (String message : MESSAGES) {
                    for (int codec : CODECS) {
                        responses.merge(toRaftPort(node, message, codec, object), 1, Integer::sum);
                    }
                }
            }
        }
        round.healed();
        bystanders.requireUndisturbed();
        round.require(
                responses.keySet().stream().anyMatch(end -> end.startsWith("status")),
                "no Raft port responded, so the objects may not have reached a deserializer: " + responses);
        long errors = logs.stream()
                .mapToLong(log -> log.lines(line -> line.contains(" ERROR ")).size())
                .sum();
        for (ClusterNode node : round.cluster().nodes()) {
            round.require(
                    hasLoaded(node, ALLOWED), "%s: the log of its classes does not name %s".formatted(node, ALLOWED));
            round.require(!hasLoaded(node, MARKER.getName()), "%s has loaded %s".formatted(node, MARKER));
        }
        round.prove(
                "%d objects in each of %d messages and %d codecs to each Raft port, with the responses %s; %d error lines"
                        .formatted(objects.size(), MESSAGES.size(), CODECS.size(), responses, errors));
    }

    private void toClientPort(Round round, ClusterNode node, byte[] object) throws Exception {
        try (RawClient client = WireRequests.connect(node)) {
            for (SerializeType type : SerializeType.values()) {
                for (int code : new int[] {RequestCode.COMMIT_OFFSETS, RequestCode.QUERY_OFFSETS, 310, 1}) {
                    RemotingCommand response =
                            client.call(requests.request(code, object).withSerializeType(type));
                    round.require(
                            response.code() != ResponseCode.SUCCESS,
                            "%s accepted code %d: %s".formatted(node, code, response));
                }
                RemotingCommand typed = requests.request(
                        RequestCode.UPDATE_CONSUMER_OFFSET,
                        ExtFields.builder().add("@type", MARKER.getName()).build());
                RemotingCommand response = client.call(typed.withSerializeType(type));
                round.require(
                        response.code() != ResponseCode.SUCCESS, "%s accepted a type: %s".formatted(node, response));
            }
        }
    }

    /** Returns how it ended. */
    private static String toRaftPort(ClusterNode node, String message, int codec, byte[] object) throws IOException {
        try (RaftPortClient client = RaftPortClient.connect(node)) {
            return "status " + client.call(message, codec, object).status();
        } catch (SocketTimeoutException e) {
            return "silence";
        } catch (EOFException | SocketException e) {
            return "end";
        }
    }

    private static List<byte[]> objects() throws IOException {
        ByteArrayOutputStream java = new ByteArrayOutputStream();
        try (ObjectOutputStream output = new ObjectOutputStream(java)) {
            output.writeObject(new IllformedLocaleException("marker"));
        }
        HessianObject marker = new HessianObject(MARKER.getName()).with("_errIdx", 1);
        return List.of(
                java.toByteArray(),
                marker.encode(),
                // Nested in an allowed message, both as a field's value and as an extra field.
                new HessianObject("io.tidemark.raft.rpc.ForwardRequest")
                        .with("command", marker)
                        .encode(),
                new HessianObject(ALLOWED).with("other", marker).encode());
    }

    private static boolean hasLoaded(ClusterNode node, String className) throws IOException {
        try (Stream<String> lines = Files.lines(classLog(node))) {
            return lines.anyMatch(line -> line.contains(className));
        }
    }

    private static Path classLog(ClusterNode node) {
        return node.logs().resolve("classes.log");
    }
}
