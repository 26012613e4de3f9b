package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.tidemark.core.protocol.NodeStatusBody;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One round of asking servers who leads. One that is dead or silent holds up none of the others: the next one is asked as
 * soon as the one before has failed, or has been asked for a moment. Belongs to the network thread.
 */
final class LeaderSearch {

    /** How long one server is waited for before the next one is asked too. */
    private static final Duration HEAD_START = Duration.ofMillis(150);

    /** What a node says of itself to somebody who may not ask. */
    private static final NodeStatusBody UNTOLD =
            new NodeStatusBody("", "", "", 0, 0, "", "", "", "", "", 0, List.of(), List.of());

    /** A server that answered. */
    record Found(ServerLink link, RemotingChannel channel, NodeStatusBody status) {

        boolean knowsLeader() {
            return !status.leaderClient().isEmpty();
        }
    }

    private final Deque<ServerLink> candidates;
    private final EventLoop loop;
    private final Consumer<@Nullable Found> listener;

    private int asked;

    /** How many of those are still waited for, whatever others have said. */
    private int headStarts;

    private boolean leaderFound;
    private boolean settledForLess;
    private @Nullable Found leaderless;

    /**
     * A search.
     *
     * @param listener is given the first server that knows a leader; before that perhaps, once all have had their head start,
     *     one that knows none, but answers; or null when all have failed
     */
    LeaderSearch(Collection<ServerLink> candidates, EventLoop loop, Consumer<@Nullable Found> listener) {
        this.candidates = new ArrayDeque<>(candidates);
        this.loop = loop;
        this.listener = listener;
    }

    /** Asks the first, or the next one. */
    void next() {
        if (leaderFound) {
            return;
        }
        ServerLink link = candidates.poll();
        if (link == null) {
            settleForLess();
            return;
        }
        asked++;
        headStarts++;
        ScheduledFuture<?> headStart = loop.schedule(this::headStartEnds, HEAD_START.toNanos(), TimeUnit.NANOSECONDS);
        CompletableFuture<Found> unused = ask(link, channel -> askTheWay(channel, link.statusWaitNanos()))
                .whenComplete(FaultLog.telling((found, failure) -> {
                    if (headStart.cancel(false)) {
                        headStarts--;
                    }
                    heard(link, found);
                }));
    }

    private void headStartEnds() {
        headStarts--;
        next();
    }

    /** Asks one server for its status; fails as well when its node belongs to another cluster than the one that named it. */
    static CompletableFuture<Found> ask(ServerLink link, long waitNanos) {
        return ask(link, channel -> askStatus(channel, waitNanos));
    }

    private static CompletableFuture<Found> ask(
            ServerLink link, Function<RemotingChannel, CompletableFuture<NodeStatusBody>> question) {
        return link.open()
                .thenCompose(channel ->
                        question.apply(channel).thenCompose(status -> found(new Found(link, channel, status))))
                .whenComplete((found, failure) -> link.statusRequestEnded(failure));
    }

    private static CompletableFuture<NodeStatusBody> askStatus(RemotingChannel channel, long waitNanos) {
        return channel.ask(Request.status(), Answer::status, waitNanos);
    }

    /**
     * Asks for a status by which to find the way. A node that refuses to tell it is one that knows no leader, and not a
     * broken one: it answers each request with the reason, which whoever sent it has to hear.
     */
    static CompletableFuture<NodeStatusBody> askTheWay(RemotingChannel channel, long waitNanos) {
        return askStatus(channel, waitNanos).exceptionally(failure -> {
            if (failure instanceof NoPermissionException) {
                return UNTOLD;
            }
            throw new CompletionException(failure);
        });
    }

    private static CompletableFuture<Found> found(Found found) {
        return found.link().isMeant(found.status().clusterId())
                ? CompletableFuture.completedFuture(found)
                : CompletableFuture.failedFuture(new UnavailableException(
                        "the node at " + found.link().address() + " belongs to another cluster"));
    }

    private void heard(ServerLink link, @Nullable Found found) {
        asked--;
        if (found == null) {
            link.rest();
        } else if (found.knowsLeader()) {
            link.praise();
            tell(found);
        } else if (leaderless == null) {
            leaderless = found;
        }
        next();
    }

    private void tell(Found knowsLeader) {
        if (!leaderFound) {
            leaderFound = true;
            listener.accept(knowsLeader);
        }
    }

    /** Tells what there is without a leader, when nobody is left to wait for. Who answers later may still know one. */
    private void settleForLess() {
        if (!settledForLess && (asked == 0 || (headStarts == 0 && leaderless != null))) {
            settledForLess = true;
            listener.accept(leaderless);
        }
    }
}
