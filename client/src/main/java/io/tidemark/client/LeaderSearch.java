package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.tidemark.client.NodeResponse.VersionedStatus;
import io.tidemark.core.protocol.NodeStatusBody;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One round of asking the servers for the leader. Requests are staggered, so a dead or slow server does not delay the
 * search: the next server is queried when the previous one has failed or its head start is over. Servers that
 * have failed before come last, because a head start is longer than an election after a crash. Accessed only by the network
 * thread.
 */
final class LeaderSearch {

    /** How long to wait for one server before also querying the next. */
    static final Duration HEAD_START = Duration.ofMillis(150);

    /** Placeholder status for a node that denies this client permission to read its status. */
    private static final VersionedStatus DENIED_STATUS =
            new VersionedStatus(new NodeStatusBody("", "", "", 0, 0, "", "", "", "", "", 0, List.of(), List.of()), "");

    /** A server that responded. Its version is "" if it reports none. */
    record Found(ServerLink link, RemotingChannel channel, NodeStatusBody status, String version) {

        boolean knowsLeader() {
            return !status.leaderClient().isEmpty();
        }
    }

    private final Deque<ServerLink> candidates;
    private final EventLoop loop;
    private final Consumer<@Nullable Found> listener;

    /** Number of pending status requests whose head start is not over yet. */
    private int headStarts;

    private boolean leaderFound;
    private boolean fallbackReported;
    private @Nullable Found leaderless;

    /**
     * Creates a search; {@link #next} starts it.
     *
     * @param listener receives the first server that knows a leader. Before that it may get a fallback, when all head
     *     starts are over: a responding server that knows no leader, or else null, which such a server may still follow
     */
    LeaderSearch(Collection<ServerLink> candidates, EventLoop loop, Consumer<@Nullable Found> listener) {
        this.candidates = new ArrayDeque<>(candidates.stream()
                .sorted(Comparator.comparing(ServerLink::isSuspect))
                .toList());
        this.loop = loop;
        this.listener = listener;
    }

    /** Queries the next server. */
    void next() {
        if (leaderFound) {
            return;
        }
        ServerLink link = candidates.poll();
        if (link == null) {
            reportFallback();
            return;
        }
        link.inSearch(true);
        headStarts++;
        // A node without a leader is a good fallback: it keeps requests until the election has ended.
        long headStartNanos = leaderless != null && link.isSuspect() ? 0 : HEAD_START.toNanos();
        ScheduledFuture<?> headStart = loop.schedule(this::headStartEnds, headStartNanos, TimeUnit.NANOSECONDS);
        CompletableFuture<Found> unused = ask(link, channel -> askForRoute(channel, link.statusWaitNanos()))
                .whenComplete(FaultLog.logging((found, failure) -> {
                    if (headStart.cancel(false)) {
                        headStarts--;
                    }
                    onResponse(link, found);
                }));
    }

    private void headStartEnds() {
        headStarts--;
        next();
    }

    /** Requests one server's status. Fails if the server is not in the cluster that advertised its address. */
    static CompletableFuture<Found> ask(ServerLink link, long waitNanos) {
        return ask(link, channel -> askStatus(channel, waitNanos));
    }

    private static CompletableFuture<Found> ask(
            ServerLink link, Function<RemotingChannel, CompletableFuture<VersionedStatus>> question) {
        return link.open()
                .thenCompose(channel -> question.apply(channel)
                        .thenCompose(node -> found(new Found(link, channel, node.status(), node.version()))))
                .whenComplete((found, failure) -> link.statusRequestEnded(failure));
    }

    private static CompletableFuture<VersionedStatus> askStatus(RemotingChannel channel, long waitNanos) {
        return channel.ask(Request.status(), NodeResponse::versionedStatus, waitNanos);
    }

    /**
     * Requests a status for routing. A node that denies permission counts as reachable but leaderless. Requests are
     * then still sent to it, so that callers get the permission error instead of a connection error. A node of an
     * unsupported release counts as unavailable.
     */
    static CompletableFuture<VersionedStatus> askForRoute(RemotingChannel channel, long waitNanos) {
        return channel.ask(Request.status(), NodeResponse::supportedStatus, waitNanos)
                .exceptionally(failure -> {
                    if (failure instanceof NoPermissionException) {
                        return DENIED_STATUS;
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

    private void onResponse(ServerLink link, @Nullable Found found) {
        link.inSearch(false);
        if (found == null) {
            link.backOff();
        } else if (found.knowsLeader()) {
            link.clearBackoff();
            report(found);
        } else if (leaderless == null) {
            leaderless = found;
            fallbackReported = false;
        }
        next();
    }

    private void report(Found knowsLeader) {
        if (!leaderFound) {
            leaderFound = true;
            listener.accept(knowsLeader);
        }
    }

    /** Reports the fallback without waiting for silent servers, so that the others can be asked again. */
    private void reportFallback() {
        if (!fallbackReported && headStarts == 0) {
            fallbackReported = true;
            listener.accept(leaderless);
        }
    }
}
