package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import com.alipay.remoting.config.BoltServerOption;
import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.channel.ChannelHandler;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeerServerTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A leader that kept such a connection would never reach the next server on this port. */
    @Test
    void closesAConnectionThatWasAcceptedDuringShutdown() throws Exception {
        BoltProperties.set();
        Endpoint address = Ports.free(1).get(0);
        PeerServer server = new PeerServer(
                address.getIp(),
                address.getPort(),
                null,
                (connection, request) -> true,
                new ElectionTimeout(System::nanoTime));
        PausedSetup setup = new PausedSetup(server.option(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER));
        server.option(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, setup);
        server.startup();

        try (Socket socket = new Socket(address.getIp(), address.getPort())) {
            assertThat(setup.paused).succeedsWithin(TIMEOUT);
            server.shutdown();
            setup.resumed.complete(null);

            socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            assertThat(socket.getInputStream().read()).as("end of stream").isEqualTo(-1);
        } finally {
            setup.resumed.complete(null);
            if (server.isStarted()) {
                server.shutdown();
            }
        }
    }

    /** Pauses the setup of an accepted connection before bolt registers the connection. */
    private static final class PausedSetup implements ExtendedNettyChannelHandler {

        private final CompletableFuture<Void> paused = new CompletableFuture<>();
        private final CompletableFuture<Void> resumed = new CompletableFuture<>();
        private final ExtendedNettyChannelHandler handlers;

        PausedSetup(ExtendedNettyChannelHandler handlers) {
            this.handlers = handlers;
        }

        @Override
        public List<ChannelHandler> frontChannelHandlers() {
            paused.complete(null);
            resumed.join();
            return handlers.frontChannelHandlers();
        }

        @Override
        public List<ChannelHandler> backChannelHandlers() {
            return handlers.backChannelHandlers();
        }
    }
}
