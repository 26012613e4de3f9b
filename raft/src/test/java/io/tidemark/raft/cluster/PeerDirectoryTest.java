package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.rpc.PeerStateRequest;
import io.tidemark.raft.rpc.Ports;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.start.OldPeerException;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.storage.ConfigurationHistory;
import io.tidemark.testkit.OwnThread;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerDirectoryTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** A response that fails to decode, like one that was corrupted in transit. */
    private static final class Unreadable {

        /** Is written as an int, and read as bytes: a message has no such fields. */
        @SuppressWarnings("UnusedVariable")
        private final Integer number = 1;
    }

    @Test
    void aPeerBeforeThePredecessorPreventsAStartAndCausesAWarning() throws Exception {
        List<Endpoint> addresses = Ports.free(2);
        // Release 0.7.0 sends no table limits, and 0.8.0 no version.
        PeerStateReply state = new PeerStateReply("group", "n2", "", "", 1, false, "FOLLOWER", 1, "", 5, 5);
        try (RaftRpc asking = new RaftRpc(addresses.get(0));
                RaftRpc asked = new RaftRpc(addresses.get(1))) {
            asked.serve(
                    PeerStateRequest.class,
                    PeerStateReply.class,
                    Runnable::run,
                    (request, reply) -> reply.accept(state));
            asking.start();
            asked.start();
            Members members = new Members("n1", List.of(member("n1", asking), member("n2", asked)));
            PeerDirectory peers = new PeerDirectory("group", asking, members, () -> 0, Runnable::run);
            List<Endpoint> others = List.of(asked.address());

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThatThrownBy(() -> peers.requireSupported(others))
                            .isInstanceOf(OldPeerException.class)
                            .hasMessageContainingAll("node=n2", "Upgrade all nodes to 0.8.0 first"));
            Configuration both = new Configuration(List.of(members.self(), new PeerId(asked.address(), 0)));
            members.follow(() -> Optional.of(new ConfigurationHistory.Entry(1, both)));
            assertThat(peers.releaseWarning()).contains(new Trouble.OldPeer("n2"));

            state.withTableLimits(1, 1);
            await().atMost(PATIENCE)
                    .until(() -> peers.ask(new PeerId(asked.address(), 0))
                            .filter(PeerStateReply::isSupported)
                            .isPresent());
            peers.requireSupported(others);
            assertThat(peers.releaseWarning()).isEmpty();
        }
    }

    private static MemberAddress member(String name, RaftRpc rpc) {
        return new MemberAddress(name, rpc.address().getIp(), rpc.address().getPort());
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
