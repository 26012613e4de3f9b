package io.tidemark.client;

import io.tidemark.core.protocol.RemotingCommand;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The requests of one connection that wait for their answers, by opaque. Any thread. */
final class PendingAnswers {

    private final Map<Integer, CompletableFuture<RemotingCommand>> byOpaque = new ConcurrentHashMap<>();

    private final AtomicReference<@Nullable Throwable> end = new AtomicReference<>();

    private volatile boolean anyAnswer;

    CompletableFuture<RemotingCommand> expect(int opaque) {
        CompletableFuture<RemotingCommand> answer = new CompletableFuture<>();
        byOpaque.put(opaque, answer);
        return answer;
    }

    /** An answer that nobody waits for any more came too late, and is dropped. */
    void complete(RemotingCommand answer) {
        anyAnswer = true;
        CompletableFuture<RemotingCommand> waiting = byOpaque.remove(answer.opaque());
        if (waiting != null) {
            waiting.complete(answer);
        }
    }

    /** Returns whether any response has arrived on the connection. */
    boolean hasHadAnswer() {
        return anyAnswer;
    }

    boolean isEmpty() {
        return byOpaque.isEmpty();
    }

    void forget(int opaque) {
        byOpaque.remove(opaque);
    }

    /** The connection is about to end; the first cause counts, since others follow from it. */
    void endsBy(Throwable cause) {
        end.compareAndSet(null, cause);
    }

    /** Why the connection ended, or is about to. */
    Throwable end() {
        Throwable known = end.get();
        return known == null ? new ClosedChannelException() : known;
    }

    /** No answer will come any more. */
    void failAll() {
        Throwable cause = end();
        byOpaque.values().forEach(answer -> answer.completeExceptionally(cause));
    }
}
