package io.tidemark.broker.wire;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the leader among the configured nodes, because a follower must decode and encode every write once more. It
 * asks one node at a time on a connection of its own and never blocks, so a dead node delays no write. Not thread-safe.
 */
final class LeaderLookup {
    /** The pause after a search, so that a leader that cannot be reached or is slow causes little traffic. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long RESPONSE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final IntFunction<NodeSocket> connect;
    private final Supplier<RequestFrame> question;
    private final LongSupplier nanoTime;
    private long nextSearchNanos;
    private @Nullable Probe probe;

    /** A question to one node. */
    static final class Probe {
        /** The number of the connection, which selects its node. */
        final int number;

        final NodeSocket node;
        private final int remaining;
        private final CompletableFuture<Response> response;
        private final long sentNanos;

        private Probe(int number, int remaining, NodeSocket node, RequestFrame question, long sentNanos) {
            this.number = number;
            this.remaining = remaining;
            this.node = node;
            this.response = node.send(question);
            this.sentNanos = sentNanos;
        }
    }

    /**
     * @param connect creates the connection with a given number
     * @param question creates a request to which a follower responds with the field {@code follower}
     */
    LeaderLookup(IntFunction<NodeSocket> connect, Supplier<RequestFrame> question, LongSupplier nanoTime) {
        this.connect = connect;
        this.question = question;
        this.nanoTime = nanoTime;
        nextSearchNanos = nanoTime.getAsLong();
    }

    /** Starts to try {@code count} connections from the number {@code first} on, unless a search runs or is recent. */
    void start(int first, int count) {
        if (probe == null && nanoTime.getAsLong() - nextSearchNanos >= 0) {
            probe = ask(first, count - 1);
        }
    }

    /** Continues the search. Returns the probe that has found the leader, whose connection the caller then owns. */
    @Nullable
    Probe poll() {
        Probe current = probe;
        if (current == null
                || (!current.response.isDone() && nanoTime.getAsLong() - current.sentNanos < RESPONSE_NANOS)) {
            return null;
        }
        if (hasFoundLeader(current)) {
            probe = null;
            return current;
        }
        stop();
        if (current.remaining > 0) {
            probe = ask((current.number + 1) & Integer.MAX_VALUE, current.remaining - 1);
        } else {
            pause();
        }
        return null;
    }

    /** Allows no new search for a while. */
    void pause() {
        nextSearchNanos = nanoTime.getAsLong() + PAUSE_NANOS;
    }

    void stop() {
        if (probe != null) {
            probe.node.close();
            probe = null;
        }
    }

    private Probe ask(int number, int remaining) {
        return new Probe(number, remaining, connect.apply(number), question.get(), nanoTime.getAsLong());
    }

    /** A node that fails is passed over. If the writes need that node later, they report its failure. */
    private boolean hasFoundLeader(Probe probe) {
        Response response = probe.response.exceptionally(failure -> null).getNow(null);
        return response != null && !response.isFromFollower();
    }
}
