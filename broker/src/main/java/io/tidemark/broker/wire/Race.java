package io.tidemark.broker.wire;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One step, tried at a further node whenever the earlier nodes have been silent for a while. The first success wins. No
 * node that was reached is given up before that, however slow. One thread runs it; {@link #abort} is thread-safe.
 */
final class Race<T> {
    static final String CLOSED = "the connection to Tidemark is closed";

    /** The shortest stagger, and all that a node gets whose name or address is silent. */
    static final long STAGGER_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(200);

    /** The step at one node. */
    static final class Attempt<T> {
        /** The number of attempts before this one. */
        final int index;

        final NodeSocket node;
        final long startNanos = System.nanoTime();
        private final CompletableFuture<T> result;

        private Attempt(int index, NodeSocket node, CompletableFuture<T> result) {
            this.index = index;
            this.node = node;
            this.result = result;
        }

        /** Returns the winner's result, or throws its error response. */
        T get() throws IOException {
            try {
                return result.join();
            } catch (CompletionException e) {
                throw describe(node, e.getCause());
            }
        }
    }

    private final IntFunction<NodeSocket> nodes;
    private final int attemptsMax;
    private final long staggerNanos;
    private final Function<NodeSocket, CompletableFuture<T>> step;

    // Guarded by this.
    private final List<Attempt<T>> pending = new ArrayList<>();
    private int started;
    private boolean isNextDue = true;
    private @Nullable IOException failure;
    private boolean aborted;

    /** @param nodes returns the connection for the attempt with a given index */
    Race(
            IntFunction<NodeSocket> nodes,
            int attemptsMax,
            long staggerNanos,
            Function<NodeSocket, CompletableFuture<T>> step) {
        this.nodes = nodes;
        this.attemptsMax = attemptsMax;
        this.staggerNanos = staggerNanos;
        this.step = step;
    }

    /**
     * Returns the attempt that succeeded first, or else the last one that reached its node, if it got an error
     * response. Closes the connections of all others.
     *
     * @param startNanos when the call began, from which {@code timeoutMillis} counts
     * @param silenceMillis a shorter timeout, which counts from now and ends when a response begins to arrive
     */
    synchronized Attempt<T> run(long startNanos, long timeoutMillis, long silenceMillis) throws IOException {
        long endNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        long silentNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(silenceMillis);
        try {
            while (!aborted) {
                Attempt<T> winner = collect();
                if (winner != null) {
                    return winner;
                }
                long now = System.nanoTime();
                if (started < attemptsMax && (isNextDue || (!pending.isEmpty() && now - nextNanos() >= 0))) {
                    startNext();
                    continue;
                }
                if (pending.isEmpty()) {
                    throw Objects.requireNonNull(failure);
                }
                NodeSocket oldest = pending.get(0).node;
                boolean endsEarly = silentNanos - endNanos < 0 && !oldest.isReceiving();
                long leftNanos = (endsEarly ? silentNanos : endNanos) - now;
                if (leftNanos <= 0) {
                    throw timeout(oldest, endsEarly ? silenceMillis : timeoutMillis);
                }
                TimeUnit.NANOSECONDS.timedWait(
                        this, started < attemptsMax ? Math.min(leftNanos, nextNanos() - now) : leftNanos);
            }
            throw new IOException(CLOSED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for Tidemark's response");
        } finally {
            pending.forEach(attempt -> attempt.node.close());
        }
    }

    synchronized void abort() {
        aborted = true;
        notifyAll();
    }

    private synchronized void wake() {
        notifyAll();
    }

    private long nextNanos() {
        Attempt<T> latest = pending.get(pending.size() - 1);
        return latest.startNanos + (latest.node.isReached() ? staggerNanos : STAGGER_NANOS_MIN);
    }

    private void startNext() {
        NodeSocket node = nodes.apply(started);
        Attempt<T> attempt = new Attempt<>(started++, node, step.apply(node));
        pending.add(attempt);
        isNextDue = false;
        CompletableFuture<T> unused = attempt.result.whenComplete((result, thrown) -> wake());
    }

    /** Removes the attempts that have ended, and returns the winner if there is one. */
    private @Nullable Attempt<T> collect() throws InterruptedException {
        for (Iterator<Attempt<T>> attempts = pending.iterator(); attempts.hasNext(); ) {
            Attempt<T> attempt = attempts.next();
            if (!attempt.result.isDone()) {
                continue;
            }
            attempts.remove();
            try {
                attempt.result.get();
                return attempt;
            } catch (ExecutionException e) {
                // Waiting for a vanished node would keep the caller from asking the others again.
                boolean isLast = pending.stream().noneMatch(other -> other.node.isReached());
                if (isLast && e.getCause() instanceof RejectedException && attempt.node.hasConnected()) {
                    // The caller decides whether the connection is still of use after an error response.
                    return attempt;
                }
                attempt.node.close();
                isNextDue |= !attempt.node.hasConnected();
                // A node's own explanation is worth more than another node's refused connection.
                if (failure == null || e.getCause() instanceof RejectedException) {
                    failure = describe(attempt.node, e.getCause());
                }
            }
        }
        return null;
    }

    private IOException timeout(NodeSocket node, long millis) {
        String what = node.isResolving() ? ": name lookup timed out after " : ": no response within ";
        return new SocketTimeoutException(
                node.name() + what + millis + " ms" + (failure == null ? "" : "; " + failure.getMessage()));
    }

    /** Adds the type unless the message is the plug-in's own. UnknownHostException's message may be just a name. */
    private static IOException describe(NodeSocket node, @Nullable Throwable cause) {
        if (cause instanceof RejectedException) {
            return (RejectedException) cause;
        }
        if (cause != null && (cause.getClass() == IOException.class || cause instanceof ProtocolException)) {
            return new IOException(node.name() + ": " + cause.getMessage(), cause);
        }
        return new IOException(node.name() + ": " + cause, cause);
    }
}
