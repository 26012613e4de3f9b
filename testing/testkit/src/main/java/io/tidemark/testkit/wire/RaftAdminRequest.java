package io.tidemark.testkit.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.ByteArrayOutputStream;
import java.util.List;

/**
 * A JRaft admin request, as its CliService sends it to a node's Raft port.
 *
 * @param what a description for reports
 * @param className selects the request's processor
 * @param fields the message's fields 1, 2, ..., each a string
 */
public record RaftAdminRequest(String what, String className, List<String> fields) {

    public RaftAdminRequest {
        fields = List.copyOf(fields);
    }

    private static final String CLASSES = "com.alipay.sofa.jraft.rpc.CliRequests$";

    /** Returns all admin requests for a node of this group. They concern the node {@code other}. */
    public static List<RaftAdminRequest> all(String group, ClusterNode asked, ClusterNode other) {
        String self = asked.raftAddress();
        String peer = other.raftAddress();
        return List.of(
                new RaftAdminRequest("remove a peer", CLASSES + "RemovePeerRequest", List.of(group, self, peer)),
                new RaftAdminRequest(
                        "transfer leadership", CLASSES + "TransferLeaderRequest", List.of(group, self, peer)),
                new RaftAdminRequest("change the peers", CLASSES + "ChangePeersRequest", List.of(group, self, self)),
                new RaftAdminRequest("reset the peers", CLASSES + "ResetPeerRequest", List.of(group, self, peer, self)),
                new RaftAdminRequest("add a peer", CLASSES + "AddPeerRequest", List.of(group, self, "127.0.0.1:1")),
                new RaftAdminRequest(
                        "add a learner", CLASSES + "AddLearnersRequest", List.of(group, self, "127.0.0.1:1")),
                new RaftAdminRequest("remove a learner", CLASSES + "RemoveLearnersRequest", List.of(group, self, peer)),
                new RaftAdminRequest(
                        "reset the learners", CLASSES + "ResetLearnersRequest", List.of(group, self, peer)),
                new RaftAdminRequest("take a snapshot", CLASSES + "SnapshotRequest", List.of(group, self)),
                new RaftAdminRequest("get the leader", CLASSES + "GetLeaderRequest", List.of(group, self)),
                new RaftAdminRequest("get the peers", CLASSES + "GetPeersRequest", List.of(group, self)));
    }

    /** The message, as protobuf. */
    public byte[] content() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < fields.size(); i++) {
            byte[] value = fields.get(i).getBytes(UTF_8);
            bytes.write((i + 1) << 3 | 2);
            bytes.write(value.length);
            bytes.writeBytes(value);
        }
        return bytes.toByteArray();
    }
}
