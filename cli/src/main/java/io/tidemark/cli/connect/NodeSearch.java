package io.tidemark.cli.connect;

import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.protocol.NodeStatusBody;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * One pass over the given nodes, in which a silent address or a hanging name lookup does not hold up the others. Each
 * node is contacted on a daemon thread, when the previous one has had a head start. Used by one thread.
 */
final class NodeSearch {

    private static final Duration HEAD_START = Duration.ofMillis(150);

    /** Opens a connection, or fails within the timeout. Thread-safe. */
    interface Opener {
        TidemarkConnection open(ServerAddress address) throws UnavailableException;
    }

    /** A node that has responded. */
    record Found(ServerAddress address, NodeStatusBody status) {}

    private final Deque<ServerAddress> remaining;
    private final Opener opener;
    private final Duration timeout;
    private final List<CompletableFuture<Found>> pending = new ArrayList<>();
    private final List<UnavailableException> failures = new ArrayList<>();
    private boolean anyFound;

    NodeSearch(List<ServerAddress> addresses, Opener opener, Duration timeout) {
        this.remaining = new ArrayDeque<>(addresses);
        this.opener = opener;
        this.timeout = timeout;
    }

    /** Returns the next node that responds. After the first, silent nodes get a tenth of the timeout. */
    Optional<Found> next() throws TidemarkException {
        while (!remaining.isEmpty() || !pending.isEmpty()) {
            ServerAddress address = remaining.poll();
            if (address != null) {
                pending.add(start(() -> ask(address)));
            }
            OptionalInt ended = awaitAny(pending, remaining.isEmpty() ? timeout.dividedBy(10) : HEAD_START);
            if (ended.isPresent()) {
                try {
                    Found found = result(pending.remove(ended.getAsInt()));
                    anyFound = true;
                    return Optional.of(found);
                } catch (UnavailableException e) {
                    failures.add(e);
                }
            } else if (anyFound && remaining.isEmpty()) {
                break;
            }
        }
        return Optional.empty();
    }

    /** Returns why the nodes that were passed over are unavailable. */
    List<UnavailableException> failures() {
        return List.copyOf(failures);
    }

    /**
     * Connects to the leader that a node names, or returns empty if it names none. While that leader is silent, the
     * node is asked again, because it names a vanished leader until its election timeout.
     */
    Optional<TidemarkConnection> connectToLeader(Found node) throws TidemarkException {
        String leader = node.status().leaderClient();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        CompletableFuture<TidemarkConnection> opening = start(() -> opener.open(ServerAddress.parse(leader)));
        boolean taken = false;
        try {
            while (awaitAny(List.of(opening), HEAD_START).isEmpty()) {
                Found now = ask(node.address());
                if (!now.status().leaderClient().equals(leader)) {
                    return connectToLeader(now);
                }
            }
            taken = true;
            return Optional.of(result(opening));
        } finally {
            if (!taken) {
                CompletableFuture<Void> unused = opening.thenAccept(TidemarkConnection::close);
            }
        }
    }

    private Found ask(ServerAddress address) throws TidemarkException {
        try (TidemarkConnection connection = opener.open(address)) {
            return new Found(address, connection.status());
        }
    }

    private static <T> CompletableFuture<T> start(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        result.complete(work.call());
                    } catch (Exception | Error e) {
                        result.completeExceptionally(e);
                    }
                },
                "tidemark-connect");
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    /** Returns the index of an attempt that has ended, or empty after the limit. */
    private static <T> OptionalInt awaitAny(List<CompletableFuture<T>> attempts, Duration limit) {
        CompletableFuture.anyOf(attempts.toArray(CompletableFuture<?>[]::new))
                .handle((result, failure) -> true)
                .completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        return IntStream.range(0, attempts.size())
                .filter(i -> attempts.get(i).isDone())
                .findFirst();
    }

    private static <T> T result(CompletableFuture<T> ended) throws TidemarkException {
        try {
            return ended.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TidemarkException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
