package io.tidemark.client;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.resolver.InetSocketAddressResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Resolves host names with the system resolver on separate threads. Netty's default resolver blocks the network thread,
 * so a slow DNS server would stall every connection and timer. Accessed only by the network thread, except to close it.
 */
final class HostNames extends AddressResolverGroup<InetSocketAddress> {

    /** A blocking lookup. */
    interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DefaultThreadFactory("tidemark-client-names", true));

    /** The latest lookup of each name. A lookup cannot be cancelled, so connection attempts share one that hangs. */
    private final Map<String, CompletableFuture<InetAddress>> lookups = new HashMap<>();

    HostNames() {
        this(InetAddress::getByName);
    }

    HostNames(Resolver resolver) {
        this.resolver = resolver;
    }

    boolean isLookingUp(String host) {
        CompletableFuture<InetAddress> lookup = lookups.get(host);
        return lookup != null && !lookup.isDone();
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
        return new InetSocketAddressResolver(loop, new InetNameResolver(loop) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) throws UnknownHostException {
                complete(promise, host, address -> address);
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> promise) throws UnknownHostException {
                complete(promise, host, List::of);
            }
        });
    }

    private <T> void complete(Promise<T> promise, String host, Function<InetAddress, T> result)
            throws UnknownHostException {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        CompletableFuture<InetAddress> lookup = literal != null
                ? CompletableFuture.completedFuture(InetAddress.getByAddress(host, literal))
                : lookups.compute(host, (name, last) -> last == null || last.isDone() ? start(name) : last);
        // Netty logs an error for a promise that completes after its event loop has ended.
        CompletableFuture<Boolean> unused = lookup.handle((address, failure) -> !threads.isShutdown()
                && (failure == null ? promise.trySuccess(result.apply(address)) : promise.tryFailure(failure)));
    }

    private CompletableFuture<InetAddress> start(String host) {
        CompletableFuture<InetAddress> lookup = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                lookup.complete(resolver.resolve(host));
            } catch (UnknownHostException | RuntimeException e) {
                lookup.completeExceptionally(e);
            }
        });
        return lookup;
    }

    @Override
    public void close() {
        super.close();
        threads.shutdown();
    }
}
