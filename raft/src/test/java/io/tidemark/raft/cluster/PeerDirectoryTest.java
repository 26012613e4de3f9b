package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.rpc.PeerStateRequest;
import io.tidemark.raft.rpc.Ports;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.testkit.OwnThread;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerDirectoryTest {

    /** A response that fails to decode, like one that was corrupted in transit. */
    private static final class Unreadable {

        /** Is written as an int, and read as bytes: a message has no such fields. */
        @SuppressWarnings("UnusedVariable")
        private final Integer number = 1;
    }

    /** The thread of the administration asks: it would never do anything again. */
    @Test
    void unreadableResponseIsNotAwaitedForever() throws Exception {
        List<Endpoint> addresses = Ports.free(2);
        try (RaftRpc asking = new RaftRpc(addresses.get(0));
                RaftRpc asked = new RaftRpc(addresses.get(1))) {
            asked.serve(
                    PeerStateRequest.class,
                    Unreadable.class,
                    Runnable::run,
                    (request, reply) -> reply.accept(new Unreadable()));
            asking.start();
            asked.start();
            Members members = new Members(
                    "n1",
                    List.of(new MemberAddress(
                            "n1", asking.address().getIp(), asking.address().getPort())));
            PeerDirectory peers = new PeerDirectory("group", asking, members, () -> 0, Runnable::run);

            // The first response may arrive after the call has timed out.
            for (int round = 0; round < 3; round++) {
                assertThat(OwnThread.supply(() -> peers.ask(new PeerId(asked.address(), 0)))
                                .orTimeout(20, TimeUnit.SECONDS)
                                .join())
                        .isEmpty();
            }
        }
    }
}
