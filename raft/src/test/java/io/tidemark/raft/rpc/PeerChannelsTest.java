package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerChannelsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<Endpoint> members = Ports.free(2);
    private final RaftRpc server = new RaftRpc(members.get(0));
    private final RaftRpc client = new RaftRpc(members.get(1));
    private final ExecutorService executor = Threads.pool("test", 1);

    PeerChannelsTest() throws IOException {}

    @AfterEach
    void stop() {
        client.close();
        server.close();
        executor.shutdown();
    }

    @Test
    void deliversMessagesByChannelAndReportsEveryFailure() throws IOException {
        PeerMessages served = new PeerChannels(server, "group", () -> members, executor);
        PeerMessages asking = new PeerChannels(client, "group", () -> members, executor);
        served.serve("next", request -> CompletableFuture.completedFuture(new byte[] {(byte) (request[0] + 1)}));
        server.start();
        client.start();
        await().pollInterval(Duration.ofMillis(5)).atMost(TIMEOUT).until(() -> client.connected(server.address()));

        assertThat(asking.askOthers("next", new byte[] {1}, TIMEOUT))
                .map(CompletableFuture::join)
                .containsExactly(new byte[] {2});
        assertFails(asking, "other", "does not serve this channel");
        assertFails(asking, "next", "ArrayIndexOutOfBoundsException");
    }

    private static void assertFails(PeerMessages asking, String channel, String cause) {
        assertThatThrownBy(asking.ask(asking.others().get(0), channel, new byte[0], TIMEOUT)::join)
                .hasMessageContaining(cause);
    }
}
