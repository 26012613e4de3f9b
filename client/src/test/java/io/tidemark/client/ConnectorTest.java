package io.tidemark.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.resolver.InetSocketAddressResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConnectorTest {

    @Test
    void dnsTimeoutFailsAsUnavailable() {
        try (NetworkThread thread = new NetworkThread();
                SilentNames names = new SilentNames()) {
            Connector connector = Connector.plain(thread.loop(), names, Duration.ofMillis(50), null, null);
            CompletableFuture<RemotingChannel> opened = connector.connect(new ServerAddress("tm1", 10_921));
            assertThatThrownBy(opened::get)
                    .hasCauseInstanceOf(UnavailableException.class)
                    .hasMessageContaining("cannot connect to tm1:10921 (timed out after 50 ms)");
        }
    }

    /** A resolver whose name server never responds. */
    private static final class SilentNames extends AddressResolverGroup<InetSocketAddress> {

        @Override
        protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
            return new InetSocketAddressResolver(loop, new InetNameResolver(loop) {
                @Override
                protected void doResolve(String host, Promise<InetAddress> promise) {}

                @Override
                protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {}
            });
        }
    }
}
