package io.tidemark.raft;

import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LeaderPreVoteTest extends ThreeStores {

    /** The leader's pre-vote and the follower's own are a majority, so the follower would depose a leader that has one. */
    @Test
    void aLeaderGrantsNoPreVoteToAFollowerThatHasFallenSilent() {
        String leader = leader();
        String silent = leader.equals("n1") ? "n2" : "n1";
        StoreStatus status = store(leader).status();
        RequestVoteRequest preVote = RequestVoteRequest.newBuilder()
                .setPreVote(true)
                .setGroupId("tidemark-" + status.clusterId())
                .setServerId(address(silent).toString())
                .setPeerId(address(leader).toString())
                .setTerm(status.term() + 1)
                .setLastLogTerm(status.term())
                .setLastLogIndex(Long.MAX_VALUE)
                .build();
        // A node takes only frames with a checksum, which this version of the protocol has.
        String target = address(leader) + "?_PROTOCOL=2&_VERSION=2";
        BoltRpcClient client = (BoltRpcClient) RpcFactoryHelper.rpcFactory().createRpcClient();
        client.init(new RpcOptions());
        try {
            store(silent).close();
            stores.remove(silent);

            await("the leader rejects every pre-vote")
                    .pollInterval(Duration.ofMillis(10))
                    .during(Duration.ofSeconds(4))
                    .atMost(Duration.ofSeconds(30))
                    .failFast(() -> ((RequestVoteResponse) client.getRpcClient().invokeSync(target, preVote, 10_000))
                            .getGranted())
                    .until(() -> store(leader).status().term() == status.term());
        } finally {
            client.shutdown();
        }
    }

    private Endpoint address(String nodeId) {
        return members.stream()
                .filter(member -> member.nodeId().equals(nodeId))
                .map(member -> new Endpoint(member.host(), member.port()))
                .findFirst()
                .orElseThrow();
    }
}
