package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeerRpcFactoryTest {

    @Test
    void jraftCreatesItsClientsWithThisFactory() {
        assertThat(RpcFactoryHelper.rpcFactory()).isInstanceOf(PeerRpcFactory.class);
    }

    @Test
    void connectionHasATcpUserTimeout() throws Exception {
        assumeTrue(Epoll.isAvailable(), "needs Linux's epoll");
        Endpoint address = Ports.free(1).get(0);
        try (RaftRpc server = new RaftRpc(address)) {
            server.start();
            PeerClient client = server.newClient();
            client.init(new RpcOptions());
            try {
                EpollSocketChannel channel = (EpollSocketChannel)
                        client.connect(address, Duration.ofSeconds(5)).get().getChannel();
                await().untilAsserted(() -> assertThat(channel.config().getTcpUserTimeout())
                        .isEqualTo(PeerConnector.UNACKNOWLEDGED_MILLIS_MAX));
            } finally {
                client.shutdown();
            }
        }
    }
}
