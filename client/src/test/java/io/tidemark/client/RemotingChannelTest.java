package io.tidemark.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.RemotingCommand;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RemotingChannelTest {

    private static final Request COMMIT = Request.commit(new Position(PositionKey.of("", "topic", "group", 0), 1));

    private final EventLoopGroup loop = new NioEventLoopGroup(1);
    private final PendingResponses pending = new PendingResponses();
    private final SSLHandshakeException rejection = new SSLHandshakeException("Received fatal alert: bad_certificate");

    @AfterEach
    void stopLoop() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** Netty's TLS handler closes the socket first, and reports the alert afterwards. */
    @Test
    void aRequestSentBetweenTheCloseAndItsCauseFailsWithThatCause() throws Exception {
        CompletableFuture<RemotingCommand> response = closedChannel().send(COMMIT);

        pending.endsBy(rejection);
        pending.failAll();

        assertThatThrownBy(response::join).cause().isSameAs(rejection);
    }

    @Test
    void requestAfterCloseIsRejectedWithTheCause() {
        pending.endsBy(rejection);
        pending.failAll();

        assertThatThrownBy(() -> closedChannel().send(COMMIT))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining("TLS handshake failed: Received fatal alert: bad_certificate");
    }

    private RemotingChannel closedChannel() {
        Channel channel = new NioSocketChannel();
        loop.register(channel).syncUninterruptibly();
        channel.close().syncUninterruptibly();
        return new RemotingChannel(new ServerAddress("127.0.0.1", 1), channel, pending, true);
    }
}
