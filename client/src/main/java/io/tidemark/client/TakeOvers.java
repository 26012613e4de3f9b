package io.tidemark.client;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The offsets that the application has read with {@link ReadOptions#takingOver}, and has not committed past yet. If a
 * reset holds a later commit of such a position, the client names the offset that was read, which ends that reset's hold
 * and no other. Thread-safe.
 */
final class TakeOvers {

    /** How often one commit is resent after a take-over. A follower may not have applied the first when it is resent. */
    static final int ROUNDS_MAX = 2;

    /** A position as it was read at a revision. */
    record Read(Position position, long revision) {}

    private final RequestSender requests;
    private final Map<PositionKey, Read> reads = new ConcurrentHashMap<>();

    TakeOvers(RequestSender requests) {
        this.requests = requests;
    }

    void remember(PositionKey key, Optional<Long> offset, long revision) {
        reads.compute(
                key,
                (same, before) -> offset.map(found -> new Read(new Position(key, found), revision))
                        .orElse(null));
    }

    /** Returns the reads that a commit follows. Call it with the commit: an earlier commit never follows a later read. */
    List<Read> before(List<Position> commit) {
        return reads.isEmpty()
                ? List.of()
                : commit.stream()
                        .map(position -> reads.get(position.key()))
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
    }

    /** Forgets the reads once their commit has succeeded. */
    CompletableFuture<Long> forgetAfter(List<Read> followed, CompletableFuture<Long> commit) {
        return followed.isEmpty()
                ? commit
                : commit.thenApply(revision -> {
                    followed.forEach(read -> reads.remove(read.position().key(), read));
                    return revision;
                });
    }

    /** Sends a commit that has no place in the {@link CommitQueue}, and resends it after a take-over if it is held. */
    CompletableFuture<Long> commit(List<Read> followed, Supplier<CompletableFuture<Long>> send, long deadlineNanos) {
        CompletableFuture<Long> result = send.get();
        for (int round = 0; round < ROUNDS_MAX && !followed.isEmpty(); round++) {
            result = result.exceptionallyCompose(failure -> cause(failure) instanceof HeldException held
                    ? takeOver(followed, held, deadlineNanos)
                            .thenCompose(why -> why.isEmpty() ? send.get() : failedFuture(why.get()))
                    : failedFuture(failure));
        }
        return forgetAfter(followed, result);
    }

    /**
     * Ends the holds of the resets that were read.
     *
     * @param held the rejection of the commit that follows the reads
     * @return a future of that commit's failure, or of empty if the commit should be resent; it never fails
     */
    CompletableFuture<Optional<TidemarkException>> takeOver(
            List<Read> followed, HeldException held, long deadlineNanos) {
        // A request names one revision. A later read's would hide a reset that has followed an earlier read.
        Map<Long, List<Position>> byRevision =
                followed.stream().collect(groupingBy(Read::revision, mapping(Read::position, toList())));
        CompletableFuture<Boolean> allEnded = completedFuture(true);
        for (Map.Entry<Long, List<Position>> read : byRevision.entrySet()) {
            allEnded = allEnded.thenCompose(
                    ended -> ended ? endHolds(read.getValue(), read.getKey(), deadlineNanos) : completedFuture(false));
        }
        return allEnded.handle((ended, failure) -> {
            if (failure == null) {
                return ended ? Optional.empty() : Optional.of(held);
            }
            // Whatever became of the take-over, the commit itself was not applied.
            return Optional.of(new UnavailableException(
                    "cannot end the hold of the reset that was read, so nothing was committed: "
                            + cause(failure).getMessage(),
                    cause(failure)));
        });
    }

    /** Returns a future of false if any of the positions was reset after they were read at a revision. */
    private CompletableFuture<Boolean> endHolds(List<Position> positions, long revision, long deadlineNanos) {
        return ask(() -> Request.takeOver(positions, revision), response -> response.revision() >= 0, deadlineNanos)
                .exceptionallyCompose(failure -> {
                    Throwable why = cause(failure);
                    if (why instanceof ConditionFailedException) {
                        return completedFuture(false);
                    }
                    return why instanceof HeldException || why instanceof RefusedException
                            ? takeOverByQuery(positions, deadlineNanos)
                            : failedFuture(why);
                });
    }

    /** Takes over on a node of 0.8.0, or below format level 4, where only a query ends a hold. */
    private CompletableFuture<Boolean> takeOverByQuery(List<Position> positions, long deadlineNanos) {
        return areStored(positions, false, deadlineNanos)
                .thenCompose(stored -> stored ? areStored(positions, true, deadlineNanos) : completedFuture(false));
    }

    private CompletableFuture<Boolean> areStored(List<Position> positions, boolean release, long deadlineNanos) {
        List<PositionKey> keys = positions.stream().map(Position::key).toList();
        List<Optional<Long>> offsets = positions.stream()
                .map(position -> Optional.of(position.offset()))
                .toList();
        return ask(
                () -> Request.query(keys, Consistency.LINEARIZABLE, release, false),
                response -> response.offsets(keys.size()).offsets().equals(offsets),
                deadlineNanos);
    }

    private CompletableFuture<Boolean> ask(
            RequestMaker maker, NodeResponse.Reader<Boolean> reader, long deadlineNanos) {
        try {
            return requests.ask(maker.make(), reader, deadlineNanos);
        } catch (InvalidRequestException e) {
            return failedFuture(e);
        }
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    @FunctionalInterface
    private interface RequestMaker {

        Request make() throws InvalidRequestException;
    }
}
