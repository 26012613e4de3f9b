package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JraftServerTest {

    private static final String GROUP = "jraft-server-test";

    /** Shorter than the 15 s for which JRaft would wait. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Test
    void aDeadLeadersLastRequestDoesNotHoldUpItsSuccessor() throws Exception {
        Endpoint address = Ports.free(1).get(0);
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (RaftRpc rpc = new RaftRpc(address)) {
            NodeImpl follower = new NodeImpl(GROUP, new PeerId(address, 0)) {
                @Override
                public RaftOptions getRaftOptions() {
                    return new RaftOptions();
                }

                @Override
                public Message handleAppendEntriesRequest(AppendEntriesRequest request, RpcRequestClosure done) {
                    if (begun.complete(true)) {
                        released.join();
                    }
                    return AppendEntriesResponse.newBuilder()
                            .setTerm(request.getTerm())
                            .setSuccess(true)
                            .build();
                }
            };
            rpc.start();
            PeerClient leader = connect(rpc);
            PeerClient successor = connect(rpc);
            NodeManager.getInstance().addAddress(address);
            NodeManager.getInstance().add(follower);
            try {
                var unused = append(leader, address, 1);
                assertThat(begun).succeedsWithin(TIMEOUT);
                leader.shutdown();

                // The server notices the closed connection in the background, so new leaders keep coming.
                AtomicInteger term = new AtomicInteger(1);
                await().atMost(TIMEOUT.multipliedBy(2))
                        .during(Duration.ofMillis(500))
                        .until(() -> append(successor, address, term.incrementAndGet())
                                .get()
                                .getSuccess());
            } finally {
                released.complete(true);
                successor.shutdown();
                NodeManager.getInstance().remove(follower);
                NodeManager.getInstance().removeAddress(address);
            }
        }
    }

    private static PeerClient connect(RaftRpc rpc) {
        PeerClient client = rpc.newClient();
        client.init(new RpcOptions());
        client.connect(rpc.address(), TIMEOUT).join();
        return client;
    }

    /** Sends a probe in the name of a leader that has only this term. */
    private static CompletableFuture<AppendEntriesResponse> append(PeerClient client, Endpoint to, int term)
            throws Exception {
        AppendEntriesRequest request = AppendEntriesRequest.newBuilder()
                .setGroupId(GROUP)
                .setServerId("127.0.0.1:" + term)
                .setPeerId(to.toString())
                .setTerm(term)
                .setPrevLogTerm(0)
                .setPrevLogIndex(0)
                .setCommittedIndex(0)
                .setData(ByteString.EMPTY)
                .build();
        CompletableFuture<AppendEntriesResponse> response = new CompletableFuture<>();
        client.invokeAsync(
                to,
                request,
                null,
                new ReplyCallback<>(AppendEntriesResponse.class, response, Runnable::run),
                TIMEOUT.toMillis());
        return response;
    }
}
