package io.tidemark.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.ScheduledFuture;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One TCP connection that matches responses to requests. Thread-safe. Its I/O runs on the thread of the
 * {@link Connector} that opened it.
 */
final class RemotingChannel implements AutoCloseable {

    private final ServerAddress address;
    private final Channel channel;
    private final PendingResponses pending;
    private final boolean encrypted;
    private final AtomicInteger opaques = new AtomicInteger();

    RemotingChannel(ServerAddress address, Channel channel, PendingResponses pending, boolean encrypted) {
        this.address = address;
        this.channel = channel;
        this.pending = pending;
        this.encrypted = encrypted;
    }

    ServerAddress address() {
        return address;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    /**
     * Sends a request. The future completes on the network thread, and a caller that stops waiting must cancel it. It
     * fails if the connection closes first; the node may or may not have received the request then.
     *
     * @throws UnavailableException when nothing was sent
     * @throws InvalidRequestException when it does not fit a frame; nothing was sent
     */
    CompletableFuture<RemotingCommand> send(Request request) throws UnavailableException, InvalidRequestException {
        int opaque = opaques.incrementAndGet();
        RemotingCommand command = request.toCommand(opaque);
        requireFits(command);
        CompletableFuture<RemotingCommand> response = pending.expect(opaque);
        // Check after registering: if the connection closes from here on, it fails the registered future.
        if (isClosedWithKnownCause()) {
            pending.forget(opaque);
            Throwable end = pending.end();
            throw new UnavailableException(
                    ConnectionFailure.precedesRequests(end) ? lost(end) : "the connection to " + address + " is closed",
                    end);
        }
        CompletableFuture<RemotingCommand> unused = response.whenComplete((read, failure) -> pending.forget(opaque));
        channel.writeAndFlush(command).addListener(written -> {
            if (written.cause() instanceof IOException) {
                // The node's last bytes may explain the failure better. Closing fails the request with that cause.
                ChannelFuture unusedClosing = channel.close();
            } else if (!written.isSuccess()) {
                response.completeExceptionally(written.cause());
            }
        });
        return response;
    }

    /** The TLS handler closes the socket before it reports the cause, and another thread can run in between. */
    private boolean isClosedWithKnownCause() {
        return channel.eventLoop().inEventLoop() ? !channel.isActive() : pending.hasEnded();
    }

    /**
     * Sends a request and decodes its response, both on the network thread.
     *
     * @return a future that fails with the {@link TidemarkException} for an error response, or with the result of
     *     {@link Request#noResponse} if no response arrives within {@code limitNanos}
     */
    <T> CompletableFuture<T> ask(Request request, NodeResponse.Reader<T> reader, long limitNanos) {
        CompletableFuture<RemotingCommand> response;
        try {
            response = send(request);
        } catch (TidemarkException e) {
            return CompletableFuture.failedFuture(e);
        }
        ScheduledFuture<?> limit = channel.eventLoop()
                .schedule(
                        () -> response.completeExceptionally(
                                new TimeoutException("no response within " + limitNanos / 1_000_000 + " ms")),
                        limitNanos,
                        TimeUnit.NANOSECONDS);
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<RemotingCommand> unused = response.whenComplete(FaultLog.logging((command, failure) -> {
            limit.cancel(false);
            try {
                if (failure != null) {
                    throw request.noResponse(lost(failure), failure);
                }
                result.complete(new NodeResponse(request, command, address).readBy(reader));
            } catch (TidemarkException e) {
                result.completeExceptionally(e);
            }
        }));
        return result;
    }

    private String lost(Throwable failure) {
        return failure instanceof TimeoutException
                ? failure.getMessage() + " from " + address
                : ConnectionFailure.broken(address, failure, !encrypted && !pending.hasHadResponse());
    }

    /**
     * Sends a request and waits for its response.
     *
     * @throws UnavailableException when nothing was sent
     * @throws InvalidRequestException when it does not fit a frame; nothing was sent
     * @throws TidemarkException the result of {@link Request#noResponse}, if the request was at least partly sent and
     *     no response arrived within {@code timeout}
     */
    RemotingCommand exchange(Request request, Duration timeout) throws TidemarkException {
        CompletableFuture<RemotingCommand> response = send(request);
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw request.noResponse("no response from " + address + " within " + timeout.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw request.noResponse(lost(Objects.requireNonNullElse(e.getCause(), e)), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw request.noResponse("interrupted while waiting for the response from " + address, e);
        } finally {
            response.cancel(false);
        }
    }

    private static void requireFits(RemotingCommand command) throws InvalidRequestException {
        try {
            RemotingFrameCodec.encodedLength(command);
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("the request does not fit a frame: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
        pending.failAll();
    }
}
