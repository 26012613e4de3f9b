package io.tidemark.server.handler.admin;

import static io.tidemark.core.protocol.RequestCode.ADD_MEMBER;
import static io.tidemark.core.protocol.RequestCode.NODE_STATUS;
import static io.tidemark.core.protocol.RequestCode.PROMOTE_MEMBER;
import static io.tidemark.core.protocol.RequestCode.REMOVE_MEMBER;
import static io.tidemark.core.protocol.RequestCode.REPLACE_MEMBER;
import static io.tidemark.core.protocol.RequestCode.TRANSFER_LEADERSHIP;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.AddMemberRequestHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.MemberRequestHeader;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.AdminRequest;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.server.remoting.RequestFixture;
import io.tidemark.server.remoting.ServedStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests about the cluster: its status, its members and who leads it. */
class AdminRequestsTest extends RequestFixture {

    @Test
    void statusReportsTheNodesState() throws Exception {
        client.call(served.commit(3, 7));

        NodeStatusBody status =
                NodeStatusBody.decode(call(NODE_STATUS, ExtFields.EMPTY).body());

        assertThat(status.name()).isEqualTo("n1");
        assertThat(status.role()).isEqualTo("LEADER");
        assertThat(status.client()).isEqualTo("127.0.0.1:10911");
        assertThat(status.applied()).isEqualTo(1);
        assertThat(status.positions()).isEqualTo(1);
        assertThat(status.brokerName()).isEqualTo(ServedStore.BROKER);
        assertThat(status.tableHash()).matches("[0-9a-f]{16}");
        assertThat(status.members()).hasSize(2);
        assertThat(status.trouble()).containsExactly("the disk is nearly full");
    }

    @Test
    void membershipAndLeadershipAreHandedToTheStore() throws Exception {
        RemotingCommand replaced = call(REPLACE_MEMBER, new MemberRequestHeader("n2").toFields());
        call(TRANSFER_LEADERSHIP, new MemberRequestHeader("n3").toFields());
        call(TRANSFER_LEADERSHIP, ExtFields.EMPTY);
        call(ADD_MEMBER, new AddMemberRequestHeader("n4", "::1", 7).toFields());
        call(PROMOTE_MEMBER, new MemberRequestHeader("n4").toFields());
        call(REMOVE_MEMBER, new MemberRequestHeader("n1").toFields());
        RemotingCommand nobody = call(REPLACE_MEMBER, ExtFields.EMPTY);

        assertThat(replaced.code()).isZero();
        assertThat(replaced.extFields()).isEqualTo(ExtFields.of("done", "false"));
        assertThat(replaced.remark()).isEqualTo("learner added, ask again");
        assertThat(nobody.code()).isEqualTo(29);
        assertThat(nobody.remark()).contains("node");
        assertThat(served.store.adminRequests())
                .containsExactly(
                        new AdminRequest.ReplaceMember("n2"),
                        new AdminRequest.TransferLeadership("n3"),
                        new AdminRequest.TransferLeadership(""),
                        new AdminRequest.AddMember(new MemberAddress("n4", "::1", 7)),
                        new AdminRequest.PromoteMember("n4"),
                        new AdminRequest.RemoveMember("n1"));
    }

    @Test
    void invalidNodeNameIsRejectedBeforeItReachesTheStore() throws Exception {
        for (int code : new int[] {REPLACE_MEMBER, TRANSFER_LEADERSHIP, ADD_MEMBER, PROMOTE_MEMBER, REMOVE_MEMBER}) {
            RemotingCommand rejected = call(code, ExtFields.of("node", "n".repeat(100_000)));

            assertThat(rejected.code()).isEqualTo(29);
            assertThat(rejected.remark()).contains("node=").hasSizeLessThan(1_000);
        }
        assertThat(served.store.adminRequests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tm_4", "fe80::1%eth0"})
    void memberMayUseAnyHostThatTheSettingsAccept(String host) throws Exception {
        RemotingCommand added = call(ADD_MEMBER, new AddMemberRequestHeader("n4", host, 10_912).toFields());

        assertThat(added.code()).isZero();
        assertThat(served.store.adminRequests())
                .containsExactly(new AdminRequest.AddMember(new MemberAddress("n4", host, 10_912)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "h", "h:", ":1", "h:0", "h:65536", "h:1,x:2", "a b:1", "::1:7", "[h]:7"})
    void invalidAddressIsRejectedBeforeItReachesTheStore(String raft) throws Exception {
        RemotingCommand rejected = call(
                ADD_MEMBER,
                ExtFields.builder().add("node", "n4").add("raft", raft).build());

        assertThat(rejected.code()).isEqualTo(29);
        assertThat(rejected.remark()).contains("raft");
        assertThat(served.store.adminRequests()).isEmpty();
    }
}
